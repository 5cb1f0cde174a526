#pragma once
// A folder with shell scripts, and a log, for the tests of run_script and legal_log.

#include <sys/stat.h>

#include <fstream>
#include <string>

#include "tests/events/kea/sample_events.h"
#include "tests/server/log_file.h"
#include "tests/support/files.h"
#include "tests/support/scratch_folder.h"

namespace leasehold::sample_events {

struct ScriptLab {
    test::ScratchFolder folder;
    LogFile log;

    std::string path(const std::string& name) const { return folder.path() + "/" + name; }
    std::string text(const std::string& name) const { return test::text_of(path(name)); }
    /// Writes a script that runs in the folder, and returns its path.
    std::string script(const std::string& body, const std::string& name = "script") const {
        std::ofstream(path(name)) << "#!/bin/sh\ncd " << folder.path() << "\n" << body << "\n";
        chmod(path(name).c_str(), 0700);
        return path(name);
    }
};

inline std::vector<LeaseEvent> request_for(const char* leased,
                                           LeaseEventKind kind = LeaseEventKind::Assigned) {
    const Lease lease = lease4(leased);
    return events_of(cause_of(query4(MessageType4::Request)), {{kind, lease}},
                     lease.address.number());
}

inline std::shared_ptr<const Config> sample_rules() {
    return std::make_shared<const Config>(config_of(Family::V4));
}

}  // namespace leasehold::sample_events
