#include "server/fresh_start.h"

#include <unistd.h>

#include <linux/close_range.h>

#include "server/folders.h"
#include "server/reload.h"
#include "threads/descriptor.h"

namespace leasehold {

void start_afresh(char** arguments, const ConfigSource& source, const Log& log) {
    log.info(LogTopic::Server, "DHCP4_DYNAMIC_RECONFIGURATION", "reads " + source.file + " again");
    const LoadedConfig loaded = load(source);
    for (const ConfigProblem& error : loaded.errors) {
        log.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", error.text());
    }
    const Configs configs = loaded.configs;
    if (configs.empty()) return log_reload_failed(source, log);
    // Check now for errors that would make the restarted process exit.
    const auto fits = gossip_interfaces_of(configs).and_then(
        [&](const auto&) { return make_folders(*configs.process); });
    if (!fits) {
        log.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL", fits.error().message);
        return log_reload_failed(source, log);
    }
    log.settle();
    // Some libraries open their sockets without close-on-exec.
    close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC);
    execv("/proc/self/exe", arguments);
    log.error(LogTopic::Server, "DHCP4_CONFIG_LOAD_FAIL",
              system_error("cannot start anew with " + source.file).error().message);
}

}  // namespace leasehold
