// Commands over a unix socket.
#include <sys/stat.h>

#include <filesystem>

#include "tests/server/control_lab.h"

namespace leasehold {
namespace {

TEST(ControlUnix, AnswersOneCommandAndCloses) {
    ControlLab lab;
    const std::string path = lab.path("socket");
    ASSERT_EQ(lab.listen({unix_socket(path)}), "");
    EXPECT_EQ(ControlCaller(path).say(kAsk).hear(), kTold + "\n");
    // In pieces, with what `echo` and `socat` add.
    ControlCaller slow(path);
    for (const char c : "# who\n" + kAsk) slow.say(std::string(1, c));
    EXPECT_EQ(slow.say("\n").hear(), kTold + "\n");
    EXPECT_NE(ControlCaller(path).say("version-get\n").hear().find("\"result\":1"),
              std::string::npos);
}

TEST(ControlUnix, IsForItsOwnerAndGroup) {
    ControlLab lab;
    ASSERT_EQ(lab.listen({unix_socket(lab.path("socket"))}), "");
    struct stat found{};
    ASSERT_EQ(stat(lab.path("socket").c_str(), &found), 0);
    EXPECT_EQ(found.st_mode & 0777U, 0660U);
}

TEST(ControlUnix, TakesTheSocketOfAProgramThatIsGone) {
    ControlLab lab;
    const std::string path = lab.path("socket");
    {
        const Descriptor dead(socket(AF_UNIX, SOCK_STREAM, 0));
        sockaddr_un address{};
        address.sun_family = AF_UNIX;
        path.copy(address.sun_path, sizeof address.sun_path - 1);
        ASSERT_EQ(bind(dead.number(), reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
    }
    ASSERT_TRUE(std::filesystem::exists(path));
    ASSERT_EQ(lab.listen({unix_socket(path)}), "");
    EXPECT_EQ(ControlCaller(path).say(kAsk).hear(), kTold + "\n");
}

TEST(ControlUnix, LeavesWhatSomebodyNeeds) {
    ControlLab first, second;
    const std::string path = first.path("socket");
    ASSERT_EQ(first.listen({unix_socket(path)}), "");
    EXPECT_EQ(second.listen({unix_socket(path)}),
              "cannot take commands at " + path +
                  ": another program does; end it, or choose another socket-name");
    EXPECT_EQ(ControlCaller(path).say(kAsk).hear(), kTold + "\n");
    const std::string file = first.path("file");
    std::ofstream(file) << "precious";
    EXPECT_NE(second.listen({unix_socket(file)}).find("a file that is no socket"),
              std::string::npos);
    EXPECT_TRUE(std::filesystem::exists(file));
}

TEST(ControlUnix, RemovesItsSocketWhenItEnds) {
    test::ScratchFolder folder;
    const std::string path = folder.path() + "/socket";
    {
        ControlLab lab;
        ASSERT_EQ(lab.listen({unix_socket(path)}), "");
        ASSERT_TRUE(std::filesystem::exists(path));
    }
    EXPECT_FALSE(std::filesystem::exists(path));
}

}  // namespace
}  // namespace leasehold
