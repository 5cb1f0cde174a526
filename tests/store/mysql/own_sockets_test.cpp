#include "store/mysql/own_sockets.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <set>
#include <thread>

#include "tests/support/scratch_folder.h"

namespace leasehold::test {
namespace {

using Local = boost::asio::local::datagram_protocol;

std::uint64_t inode_of(Local::socket& socket) {
    struct stat about{};
    EXPECT_EQ(fstat(socket.native_handle(), &about), 0);
    return about.st_ino;
}

TEST(OwnSockets, ADescriptorThatIsReusedDuringTheSearchIsLeftOut) {
    const ScratchFolder folder;
    const Local::endpoint address(folder.path() + "/socket");
    boost::asio::io_context context;
    const Local::socket server(context, address);

    std::set<std::uint64_t> connected;
    std::atomic<bool> is_done = false;
    // The two sockets take turns at the lowest free descriptor.
    std::thread reusing([&] {
        for (int round = 0; round < 10'000; ++round) {
            Local::socket client(context, Local());
            client.connect(address);
            connected.insert(inode_of(client));
            client.close();
            const Local::socket stranger(context, Local());
        }
        is_done = true;
    });
    std::set<std::uint64_t> found;
    while (!is_done) {
        for (const OwnSocket& socket : own_sockets_to(address.path(), 0))
            found.insert(socket.inode);
    }
    reusing.join();
    for (const std::uint64_t inode : found) ASSERT_TRUE(connected.contains(inode)) << inode;

    Local::socket client(context, Local());
    client.connect(address);
    const std::vector<OwnSocket> expected{{inode_of(client), client.native_handle()}};
    EXPECT_EQ(own_sockets_to(address.path(), 0), expected);
}

TEST(OwnSockets, ASocketThatHasTakenOverTheDescriptorIsNotShutDown) {
    const ScratchFolder folder;
    const Local::endpoint address(folder.path() + "/socket");
    boost::asio::io_context context;
    const Local::socket server(context, address);
    Local::socket client(context, Local()), stranger(context, Local());
    client.connect(address);
    const OwnSocket former = own_sockets_to(address.path(), 0).at(0);
    stranger.connect(address);
    ASSERT_EQ(dup2(stranger.native_handle(), former.descriptor), former.descriptor);

    former.shut_down();
    EXPECT_EQ(send(stranger.native_handle(), "x", 1, MSG_NOSIGNAL), 1);
    own_sockets_to(address.path(), 0).at(0).shut_down();
    EXPECT_EQ(send(stranger.native_handle(), "x", 1, MSG_NOSIGNAL), -1);
}

}  // namespace
}  // namespace leasehold::test
