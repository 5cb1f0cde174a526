#pragma once
// SIGHUP: the configuration is read again while packets are served. Everything or nothing: what is
// wrong, or cannot change while the program runs, is said in the log, and the old one stays.

#include <memory>
#include <string>
#include <vector>

#include "control/envelope.h"
#include "server/startup.h"

namespace leasehold {

/// The keywords whose values differ and are read only at start: "Dhcp4/lease-database"; "Dhcp6": it
/// has come, or gone.
std::vector<std::string> needs_restart(const Configs& running, const Configs& wanted);

/// The configuration as it is in the file now. Error: not to be used; the log says why, a line an
/// error, and so does the message. `given_name` is --name.
Result<Configs> read_again(const ConfigSource& source, const Configs& running,
                           const std::string& given_name, const Log& log);

/// Would read_document() take it? Mostly an empty text; or why only after a restart. Error: all
/// that is wrong with it.
Result<std::string> check_document(const std::string& document, const ConfigSource& source,
                                   const Configs& running);

/// The same for a configuration that came by a command: `document` instead of the file.
Result<Configs> read_document(const std::string& document, const ConfigSource& source,
                              const Configs& running, const std::string& given_name,
                              const Log& log);

/// The last line of a reload that failed.
void tell_reload_failed(const ConfigSource& source, const Log& log);

/// Runs a step of loading a configuration, which returns a Result. Lack of memory is its error.
template <class Step>
auto within_memory(const Step& step) -> decltype(step()) {
    decltype(step()) result =
        fail("this frontend has too little memory for the configuration: raise its limit");
    (void)has_memory_for([&] { result = step(); });
    return result;
}

}  // namespace leasehold
