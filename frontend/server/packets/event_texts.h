#pragma once
// The counter and the log line for each way in which a message can end.

#include <optional>
#include <string_view>

#include "domain/exchange.h"
#include "server/observer/counters.h"
#include "server/observer/observer_log.h"

namespace leasehold {

/// The log line for one kind of event. In the text, `%a` is the address, `%d` the detail, `%s` the
/// subnet, `%l` the lifetime, `%n` the mention of a NAK, `%w` why no address was found, `%c` the
/// classes that closed pools require, and `%u` why no subnet was selected.
struct EventText {
    EventKind kind;
    std::optional<Counter> counter;
    LogTopic topic;
    LogSeverity severity;
    LogId id;
    std::string_view text;
};

const EventText& text_of(EventKind kind);
/// The id of the event's log line, which depends on the family and on the kind of lease.
LogId id_of(const EventText& row, const Event& event, Family family);

}  // namespace leasehold
