#pragma once
// The server's side of a TKEY exchange, for tests.

#include "dns/wire/tkey.h"
#include "tests/dns/wire_answers.h"

namespace leasehold::wire_test {

struct TkeyFields {
    std::string name = "key.leasehold", algorithm = "gss-tsig";
    std::uint32_t inception = 1000, expiration = 1600;
    std::uint16_t mode = 3, error = 0;
    Bytes token = {1, 2, 3};

    DnsRr record() const {
        Writer data;
        write_domain_name(algorithm, data);
        data.u32(inception);
        data.u32(expiration);
        data.u16(mode);
        data.u16(error);
        data.u16(static_cast<std::uint16_t>(token.size()));
        data.bytes(token);
        data.u16(0);
        return {name, kDnsTkey, DnsClass::Any, 0, data.take()};
    }
};

}  // namespace leasehold::wire_test
