#include "server/programs/child_process.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <thread>

#include "server/programs/error_output.h"
#include "tests/server/log_file.h"
#include "tests/support/files.h"

namespace leasehold {
namespace {

std::vector<std::string> lines_of_child(const ChildProcess& child, std::size_t size_max = 1000) {
    LineReader reader(size_max);
    std::vector<std::string> lines;
    EXPECT_TRUE(comes_true([&] {
        while (reader.read(child.output()) || reader.has_ended()) {
            while (auto line = reader.next())
                lines.push_back(line->text + (line->is_cut ? "+" : ""));
            if (reader.has_ended()) return true;
        }
        return false;
    }));
    return lines;
}

std::string child_output(const ProgramCall& call) {
    const auto child = ChildProcess::start(call);
    if (!child) return child.error().message;
    std::string text;
    for (const std::string& line : lines_of_child(*child)) text += line + "\n";
    return text;
}

bool process_has_ended(const std::string& pid) {
    const std::string status = test::text_of("/proc/" + pid + "/status");
    return status.empty() || status.find("State:\tZ") != std::string::npos;
}

const ProgramCall kShowsRights{
    {"/bin/grep", "-E", "^(Sig(Blk|Ign)|Cap(Prm|Eff|Amb))", "/proc/self/status"}};
constexpr auto kNoCapabilities =
    "CapPrm:\t0000000000000000\nCapEff:\t0000000000000000\nCapAmb:\t0000000000000000\n";

TEST(ChildProcess, GetsItsArgumentsWithoutAShellAndNoPassword) {
    EXPECT_EQ(child_output({{"/bin/echo", "$(id); *"}}), "$(id); *\n");
    setenv("LEASEHOLD_TEST_PASSWORD", "hunter2", 1);
    const std::string variables = child_output({{"/usr/bin/env"}, {"OWN=1"}});
    unsetenv("LEASEHOLD_TEST_PASSWORD");
    EXPECT_TRUE(variables.starts_with("OWN=1\nPATH=")) << variables;
    EXPECT_EQ(variables.find("hunter2"), std::string::npos);
}

TEST(ChildProcess, InheritsNoDescriptor) {
    const Descriptor file(open("/dev/null", O_RDONLY));
    const Descriptor inheritable(fcntl(file.number(), F_DUPFD, 100));
    // The last one is the folder that ls reads.
    EXPECT_EQ(child_output({{"/bin/ls", "/proc/self/fd"}}), "0\n1\n2\n3\n");
}

TEST(ChildProcess, InheritsNoSignalMaskOrCapability) {
    const auto before = signal(SIGPIPE, SIG_IGN);
    std::string shown;
    std::thread([&] {
        sigset_t all;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, nullptr);
        shown = child_output(kShowsRights);
    }).join();
    signal(SIGPIPE, before);
    EXPECT_EQ(shown, std::string("SigBlk:\t0000000000000000\nSigIgn:\t0000000000000000\n") +
                         kNoCapabilities);
}

/// As under the packaged unit. The raw system calls change only the calling thread.
bool become_service_thread() {
    __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
    constexpr std::uint32_t kRight = 1U << CAP_NET_BIND_SERVICE;
    std::array<__user_cap_data_struct, 2> rights{{{kRight, kRight, kRight}, {}}};
    std::array<sock_filter, 4> filter{{{BPF_LD | BPF_W | BPF_ABS, 0, 0, 0},
                                       {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, SYS_capset},
                                       {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ERRNO | EPERM},
                                       {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW}}};
    const sock_fprog program{filter.size(), filter.data()};
    return prctl(PR_SET_KEEPCAPS, 1) == 0 && syscall(SYS_setresuid, 65534, 65534, 65534) == 0 &&
           syscall(SYS_capset, &header, rights.data()) == 0 &&
           prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, CAP_NET_BIND_SERVICE, 0, 0) == 0 &&
           prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

TEST(ChildProcess, LosesAmbientCapabilitiesWhereCapsetIsForbidden) {
    std::optional<std::string> shown;
    std::thread([&] {
        if (become_service_thread()) shown = child_output(kShowsRights);
    }).join();
    prctl(PR_SET_DUMPABLE, 1);  // the change of user has cleared it
    if (!shown) GTEST_SKIP() << "needs root";
    EXPECT_TRUE(shown->ends_with(kNoCapabilities)) << *shown;
}

TEST(ChildProcess, SaysWhyItCannotRunAndHowItEnded) {
    EXPECT_TRUE(child_output({{"/no/such"}}).starts_with("/no/such cannot be run (No such file"));
    EXPECT_EQ(ChildProcess::start({{"/bin/sh", "-c", "exit 3"}})->wait(kPatience)->text(),
              "exited with status 3");
}

TEST(ChildProcess, IsStoppedWithItsChildrenThoughItIgnoresSigterm) {
    auto child = ChildProcess::start(
        {{"/bin/sh", "-c", "trap '' TERM; sleep 100 >&2 & echo $!; exec >&-; wait"}});
    const std::string grandchild = lines_of_child(*child).at(0);
    EXPECT_EQ(child->stop(milliseconds(10)).text(), "was killed by signal 9");
    EXPECT_TRUE(comes_true([&] { return process_has_ended(grandchild); }));
}

// The kernel treats the end of the starting thread like that of a killed process.
TEST(ChildProcess, EndsWithTheThreadThatStartedIt) {
    std::optional<ChildProcess> child;
    std::thread([&] { child.emplace(*ChildProcess::start({{"/bin/sleep", "100"}})); }).join();
    EXPECT_EQ(child->wait(kPatience).value().text(), "was killed by signal 9");
}

TEST(LineReader, CutsLongLinesAndKeepsTheOthers) {
    const auto child = ChildProcess::start(
        {{"/bin/sh", "-c",
          R"(printf 'a\r\n\n'; head -c 300000 /dev/zero | tr '\0' x; printf '\nend')"}});
    EXPECT_EQ(lines_of_child(*child, 4), (std::vector<std::string>{"a", "", "xxxx+", "end"}));
}

TEST(ErrorOutput, LogsAFloodAtABoundedRate) {
    const LogFile file;
    ErrorOutput errors(file.log(), {LogTopic::Server, LogSeverity::Warn, LogId::unchecked("ID")},
                       "p");
    auto child = ChildProcess::start({{"/bin/sh", "-c", "seq 1000 >&2"}});
    ASSERT_TRUE(child->wait(kPatience));
    EXPECT_EQ(errors.finish(child->errors(), {}), "1000");
    errors.read(child->errors(), MonotonicTime{} + ErrorOutput::kPeriod);
    EXPECT_EQ(std::ranges::count(file.text(), '\n'), 51);
    EXPECT_NE(file.text().find("p: omitted 950 more lines"), std::string::npos);
}

}  // namespace
}  // namespace leasehold
