#pragma once
// The packet-hook of a talk: the real broker and protocol, with answers that the talk dictates.

#include <string>
#include <vector>

#include "server/hooks/hook_broker.h"

namespace leasehold::talks {

/// All frontends of a talk share one.
struct HookScript {
    /// A JSON map without its id, or "silence".
    std::string answer = "{}";
    std::vector<std::string> questions;

    /// Checks and forgets the questions. `expected` is their number, and then texts that the last
    /// one contains. Returns what is wrong, or an empty string.
    std::string check_questions(const std::string& expected);
};

class ScriptedHook {
  public:
    ScriptedHook(Family family, HookScript& script);

    HookBroker& broker() { return broker_; }
    /// Answers the open questions, and returns the messages that waited for them.
    std::vector<Datagram> answer();

  private:
    HookScript& script_;
    Counters counters_;
    HookLog log_;
    HookBroker broker_{log_, [] {}};
};

}  // namespace leasehold::talks
