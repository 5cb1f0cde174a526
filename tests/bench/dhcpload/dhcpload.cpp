// dhcpload: a relay with many clients behind it, for the benches. See --help.

#include <CLI/CLI.hpp>
#include <csignal>
#include <fstream>
#include <iostream>
#include <map>

#include "base/ip.h"
#include "tests/bench/dhcpload/load_echo.h"
#include "tests/bench/dhcpload/load_run.h"

namespace leasehold::load {
namespace {

constexpr const char* kAbout =
    "Plays a relay with many clients behind it, of DHCPv4 or, where the addresses are of IPv6, of "
    "DHCPv6, and counts what comes back. The last line of output is JSON; times are in "
    "microseconds.";

struct Arguments {
    LoadOptions options;
    std::string local, server_duid;
    std::vector<std::string> servers;
    std::uint32_t subnets = 0;
    bool prefixes = false, echoes = false;
};

void define(CLI::App& program, Arguments& arguments) {
    const std::map<std::string, Mode> modes = {
        {"new", Mode::New},     {"renew", Mode::Renew},   {"discover", Mode::Discover},
        {"churn", Mode::Churn}, {"office", Mode::Office}, {"storm", Mode::Storm}};
    LoadOptions& options = arguments.options;
    program.add_option("--local", arguments.local, "the relay's address")->required();
    program.add_option("--server", arguments.servers, "a server's address; up to 16")
        ->expected(1, 16);
    program.add_flag("--echo", arguments.echoes,
                     "be a DHCPv4 server without state at --local, instead of the clients");
    program.add_flag("--prefixes", arguments.prefixes, "DHCPv6: ask for /56 prefixes in 3fff::/32");
    program
        .add_option("--subnets", arguments.subnets,
                    "DHCPv4: spread the clients over so many /19 networks, with host names, vendor "
                    "classes and option 82")
        ->check(CLI::Range(1, 1024));
    program.add_option("--server-duid", arguments.server_duid,
                       "of DHCPv6: that of all servers, in hexadecimal");
    program
        .add_option("--mode", options.mode,
                    "new: DISCOVER to ACK by new clients; renew: REQUEST of those in --held-in; "
                    "discover: to the OFFER only; churn: new, each with the RELEASE of another; "
                    "office: 85 % renew, 10 % new, 5 % RELEASE; storm: new, all at once, and each "
                    "asks until it is answered")
        ->transform(CLI::CheckedTransformer(modes));
    program.add_option("--clients", options.clients, "how many there are (1000000)")
        ->check(CLI::Range(1, 1 << 24));
    program.add_option("--first", options.first, "the first client's number (0)");
    program.add_option("--skip", options.skip, "so many of the first begin nothing (0)");
    program.add_option("--series", options.series, "the second octet of their addresses (0)");
    program.add_option("--seconds", options.seconds, "how long, unless SIGINT ends it (10)")
        ->check(CLI::Range(0.01, 86400.0));
    program.add_option("--window", options.window, "exchanges under way at a time (64)")
        ->check(CLI::Range(1, 1 << 20));
    program.add_option("--rate", options.rate, "exchanges begun a second, instead of a window")
        ->check(CLI::Range(0.0, 1e7));
    program.add_option("--timeout-ms", options.timeout_ms, "then an exchange is lost (1000)");
    program.add_option("--tries", options.tries, "of an exchange before it is lost (1)");
    program.add_flag("--spread", options.spread,
                     "each client's relay knows one of the servers (else: all of them)");
    program.add_flag("--request-to-all", options.request_to_all,
                     "REQUEST goes to all servers, not only to the one that offered");
    program.add_option("--held-in", options.held_in,
                       "leases that clients hold, as --held-out writes them");
    program.add_option("--held-out", options.held_out, "where those held at the end are written");
}

Result<void> resolve(Arguments& arguments) {
    const auto local = Ip::from_text(arguments.local);
    if (!local) return fail("--local: no IP address: " + arguments.local);
    arguments.options.local = *local;
    if (arguments.servers.empty() && !arguments.echoes) return fail("--server is required");
    for (const std::string& text : arguments.servers) {
        const auto server = Ip::from_text(text);
        if (!server || server->is_v4() != local->is_v4()) {
            return fail("--server: no address of the relay's family: " + text);
        }
        arguments.options.servers.push_back(*server);
    }
    const Mode mode = arguments.options.mode;
    if ((mode == Mode::Renew || mode == Mode::Office) && arguments.options.held_in.empty()) {
        return fail("--mode renew and --mode office need --held-in");
    }
    return {};
}

Result<std::unique_ptr<Speech>> speech_of(const Arguments& arguments) {
    if (arguments.options.local.is_v4()) return speech4(arguments.subnets);
    const auto duid = from_hex(arguments.server_duid);
    if (!duid || duid->empty()) return fail("IPv6 needs --server-duid, in hexadecimal");
    return speech6(*duid, arguments.prefixes);
}

Result<std::string> play(const LoadOptions& options, const Speech& speech) {
    Result<LoadSocket> socket = LoadSocket::open(speech, options.local, options.servers);
    if (!socket) return std::unexpected(socket.error());
    LoadRun run(options, speech, *socket);
    if (!options.held_in.empty()) {
        if (auto read = run.read_held(); !read) return std::unexpected(read.error());
    }
    static std::atomic<bool> is_interrupted = false;
    (void)std::signal(SIGINT, [](int) { is_interrupted = true; });
    run.run(is_interrupted);
    if (!options.held_out.empty()) {
        if (auto written = run.write_held(); !written) return std::unexpected(written.error());
    }
    return run.report();
}

int main_with(int argc, char** argv) {
    CLI::App program(kAbout, "dhcpload");
    Arguments arguments;
    define(program, arguments);
    CLI11_PARSE(program, argc, argv);
    const auto said =
        resolve(arguments)
            .and_then(
                [&] { return arguments.echoes ? echo(arguments.options.local) : Result<void>(); })
            .and_then([&] { return speech_of(arguments); })
            .and_then([&](const std::unique_ptr<Speech>& speech) {
                return play(arguments.options, *speech);
            });
    if (!said) {
        std::cerr << "dhcpload: " << said.error().message << "\n";
        return 1;
    }
    std::cout << *said << std::endl;
    return 0;
}

}  // namespace
}  // namespace leasehold::load

int main(int argc, char** argv) { return leasehold::load::main_with(argc, argv); }
