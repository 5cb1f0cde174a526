#include "admin/command/password.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <pty.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utmp.h>

#include <array>

namespace leasehold {

namespace {

/// A process that asks on a terminal of its own, and what stands on that terminal at the end.
struct Asked {
    int exit_code = 0;
    std::string screen;
};

/// The person waits for the prompt, then types. The process ends with 0 if it was told `expected`.
Asked ask_and_type(const std::string& typed, const std::string& expected) {
    int terminal = -1, keyboard = -1;
    EXPECT_EQ(openpty(&terminal, &keyboard, nullptr, nullptr, nullptr), 0);
    const int process = fork();
    if (process == 0) {
        alarm(60);
        close(terminal);
        if (login_tty(keyboard) != 0) _exit(3);
        const auto password = ask_password("Password: ");
        _exit(!password ? 2 : *password == expected ? 0 : 1);
    }
    // `keyboard` stays open here: once nobody has it any more, the last characters may be lost.
    Asked asked;
    std::array<char, 100> part{};
    int status = 0;
    pollfd screen{terminal, POLLIN, 0};
    bool answered = false, ended = false;
    while (true) {
        if (poll(&screen, 1, 20) == 0) {
            if (ended) break;
            ended = waitpid(process, &status, WNOHANG) == process;
            continue;
        }
        const ssize_t size = read(terminal, part.data(), part.size());
        if (size <= 0) break;
        asked.screen.append(part.data(), static_cast<std::size_t>(size));
        if (answered || asked.screen.find("Password: ") == std::string::npos) continue;
        EXPECT_EQ(write(terminal, typed.data(), typed.size()), static_cast<ssize_t>(typed.size()));
        answered = true;
    }
    if (!ended) waitpid(process, &status, 0);
    close(keyboard);
    close(terminal);
    asked.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    return asked;
}

TEST(AskPassword, ReadsALineAndShowsNothingOfIt) {
    const Asked asked = ask_and_type("s3cret word\n", "s3cret word");
    EXPECT_EQ(asked.exit_code, 0);
    EXPECT_EQ(asked.screen, "Password: \r\n");
}

TEST(AskPassword, GivesUpWhenInterrupted) {
    const Asked asked = ask_and_type("s3c\x03", "");
    EXPECT_EQ(asked.exit_code, 2);
    EXPECT_EQ(asked.screen.find("s3c"), std::string::npos);
}

}  // namespace

}  // namespace leasehold
