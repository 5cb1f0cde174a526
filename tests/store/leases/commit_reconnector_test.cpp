#include "store/leases/commit_reconnector.h"

#include "tests/store/contract.h"

namespace leasehold::test {
namespace {

TEST(CommitReconnector, PausesIfEveryNewConnectionIsLostAgain) {
    const auto bed = make_bed(BedKind::Sqlite);
    const auto session = bed->session();
    CommitReconnector reconnector(*session,
                                  Session::Deadline::clock::now() + std::chrono::milliseconds(300));
    unsigned connections = 0;
    while (reconnector.reconnect({SessionError::Kind::InDoubt, "out of memory"})) {
        ASSERT_LT(++connections, 10U);
    }
}

}  // namespace
}  // namespace leasehold::test
