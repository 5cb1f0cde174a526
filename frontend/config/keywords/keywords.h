#pragma once
// Every keyword of Kea's configuration as a table: one row says where it may stand, what its value
// is, and what it does here. A setting is added by its row, its reader and its talk.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "codec/family.h"

namespace leasehold {

/// The maps that a configuration is made of; a keyword belongs to some of them.
enum class Scope : std::uint8_t {
    File,  ///< beside "Dhcp4"
    Dhcp4,
    SharedNetwork4,
    Subnet4,
    Pool4,
    Dhcp6,
    SharedNetwork6,
    Subnet6,
    Pool6,
    PdPool,
    Interfaces4,
    Interfaces6,
    LeaseDatabase,
    OtherDatabase,  ///< hosts-databases, config-databases
    ConfigControl,
    OptionData,
    OptionDef,
    ClientClass4,
    ClientClass6,
    Reservation4,
    Reservation6,
    Relay,
    ExpiredLeases,
    MultiThreading,
    QueueControl,
    SanityChecks,
    Compatibility4,
    Compatibility6,
    DdnsClient,  ///< dhcp-ddns
    ServerId,
    ControlSocket,
    Authentication,
    AuthenticationClient,
    HttpHeader,
    ControlAgent,
    AgentSockets,
    AgentSocket,
    Hook,
    Logger,
    LogOutput,
    Ddns,  ///< DhcpDdns
    DdnsDirection,
    DdnsDomain,
    DnsServer,
    TsigKey,
    HaParameters,
    HaRelationship,
    HaThreads,
    HaStateMachine,
    HaState,
    HaPeer,
    HookParameters,  ///< of every other library
    EventLibrary,    ///< further parameters of run_script and legal_log
    FlexOption,
    FlexSubOption,
    LeaseQueryAdvanced,
    Cluster,
    LeaseHistory,
    Subscriber,    ///< an entry of event-subscribers
    DecidingHook,  ///< packet-hook
    Free,          ///< anything goes: user-context
};

/// A set of scopes.
class Scopes {
  public:
    constexpr Scopes(Scope scope) {
        const auto number = static_cast<unsigned>(scope);
        (number < 64 ? low_ : high_) = std::uint64_t{1} << (number % 64);
    }
    constexpr bool contain(Scope scope) const {
        const Scopes one(scope);
        return ((low_ & one.low_) | (high_ & one.high_)) != 0;
    }
    friend constexpr Scopes operator|(Scopes left, Scopes right) {
        left.low_ |= right.low_;
        left.high_ |= right.high_;
        return left;
    }

  private:
    std::uint64_t low_ = 0, high_ = 0;
};
constexpr Scopes operator|(Scope left, Scope right) { return Scopes(left) | Scopes(right); }

enum class ValueType : std::uint8_t {
    Integer,
    Real,
    Boolean,
    Text,
    Word,  ///< a text out of `words`
    Map,
    MapList,
    TextList,
    List,  ///< of anything; a map will do
};

enum class KeywordStatus : std::uint8_t {
    Built,     ///< `says` names the test that sees it, or its file
    NoEffect,  ///< accepted; `says` why it changes nothing, once, as a note
    NotYet,    ///< refused; `says` which part of the work brings it
};

struct Keyword {
    Scopes scopes;
    std::string_view name;
    ValueType type;
    KeywordStatus status;
    std::string_view says;
    /// The value (true, 0, iterative …), or several ("a|b"), that asks for nothing: accepted
    /// silently whatever the status. An empty text, list or map never asks for anything.
    std::string_view harmless = {};
    /// Of the maps of Map and MapList.
    Scope inside = Scope::Free;
    /// Of Integer; `max` 0 means 4294967295.
    std::uint64_t min = 0, max = 0;
    /// Of Word: "a|b|c", compared without regard to case. Of Integer: what may stand there instead.
    std::string_view words = {};
};

std::span<const Keyword> keywords();
/// nullptr: no such keyword in this scope.
const Keyword* find_keyword(Scope scope, std::string_view name);
/// Is it a keyword of some scope?
bool is_any_keyword(std::string_view name);
/// The keyword of this scope that is most like `name`; "" if none is like it.
std::string_view nearest_keyword(Scope scope, std::string_view name);
/// The same among any words.
std::string_view nearest_word(std::span<const std::string_view> words, std::string_view name);
/// How the scope is called in messages: "a pool", "lease-database".
std::string_view name_of(Scope scope);
/// "an integer from 1 to 4294967295", "a list of texts"
std::string expected(const Keyword& keyword);
std::uint64_t integer_max(const Keyword& keyword);

/// A hook library that Kea ships (decision: accepted by file name).
struct HookLibrary {
    std::string_view name;  ///< "ha" of libdhcp_ha.so
    KeywordStatus status;
    std::string_view says;  ///< as in Keyword
};
std::span<const HookLibrary> hook_libraries();
/// "/usr/lib/…/libdhcp_ha.so" → its row, which may be another in Dhcp6; nullptr: not one of Kea's.
const HookLibrary* find_hook_library(std::string_view file, Family family = Family::V4);

}  // namespace leasehold
