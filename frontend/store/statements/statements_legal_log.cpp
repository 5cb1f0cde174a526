#include "store/statements/statements_legal_log.h"

namespace leasehold::statements {

// Our sessions search only our own schema on PostgreSQL, and use UTC on MySQL.
const Statement kLegalLogInsert = {"legal_log_insert", true,
                                   R"(INSERT INTO public.logs (timestamp, address, log)
       VALUES (to_timestamp($1::bigint / 1000000.0), $2::text, $3::text))",
                                   "",
                                   R"(INSERT INTO logs (`timestamp`, address, log)
       VALUES (FROM_UNIXTIME($1 DIV 1000000), $2, $3))"};

}  // namespace leasehold::statements
