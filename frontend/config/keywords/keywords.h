#pragma once
// Every keyword of Kea's configuration as a table: one row says where it may stand, what its value
// is, and what it does here. A setting is added by its row, its reader and its talk.

#include <bit>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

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
    SignOn,  ///< openid-connect
    SignOnGroup,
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
    GssParameters,  ///< of libddns_gss_tsig.so
    GssServer,
    HaParameters,
    HaRelationship,
    HaThreads,
    HaStateMachine,
    HaState,
    HaPeer,
    HookParameters,  ///< of every other library
    EventLibrary,    ///< further parameters of run_script and legal_log
    RadiusParameters,
    RadiusAccess,
    RadiusAccounting,
    RadiusServer,
    RadiusAttribute,
    RadiusPort,    ///< an entry of nas-ports
    RadiusSubnet,  ///< the map radius in the user-context of a subnet or shared network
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
    constexpr Scopes() = default;
    static constexpr Scopes all() {
        Scopes scopes;
        scopes.low_ = scopes.high_ = UINT64_MAX;
        return scopes;
    }
    constexpr Scopes(Scope scope) {
        const auto number = static_cast<unsigned>(scope);
        (number < 64 ? low_ : high_) = std::uint64_t{1} << (number % 64);
    }
    constexpr bool contain(Scope scope) const {
        const Scopes one(scope);
        return ((low_ & one.low_) | (high_ & one.high_)) != 0;
    }
    bool operator==(const Scopes&) const = default;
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

/// The values that a keyword takes: Text, {Integer, 1, 99}, {Word, "a|b"}, {Map, Scope::Relay}.
struct KeywordValues {
    constexpr KeywordValues(ValueType of, Scope scope = Scope::Free) : type(of), inside(scope) {}
    constexpr KeywordValues(ValueType of, std::string_view choice) : type(of), words(choice) {}
    constexpr KeywordValues(ValueType of, std::uint64_t from, std::uint64_t to,
                            std::string_view choice = "")
        : type(of), min(from), max(to), words(choice) {}

    ValueType type;
    /// Of the maps of Map and MapList.
    Scope inside = Scope::Free;
    /// Of Integer; `max` 0 means 4294967295.
    std::uint64_t min = 0, max = 0;
    /// Of Word: "a|b|c", compared without regard to case. Of Integer: what may stand there instead.
    std::string_view words;
};

struct KeywordDefault {
    constexpr KeywordDefault(const char* value, Scopes shown = {}) : text(value), shown_in(shown) {}
    std::string_view of(Family family) const;

    /// Without quotes, a list with commas, "DHCPv4's|DHCPv6's" if they differ. "": there is none,
    /// it is empty, or it depends on other settings. An inherited value comes before it.
    std::string_view text;
    /// Where config-get adds it. Showing a further one changes the hash of every configuration.
    Scopes shown_in;
};

// The kinds of value. A keyword that takes text must have exactly one of these flags.
constexpr unsigned kIsPlain = 1U << 0;
constexpr unsigned kIsExpression = 1U << 1;
constexpr unsigned kIsSecret = 1U << 2;       ///< hidden wherever a key has this name
constexpr unsigned kReadsFile = 1U << 3;      ///< guarded wherever a key has this name
constexpr unsigned kWritesFile = 1U << 4;     ///< likewise
constexpr unsigned kOpensDatabase = 1U << 5;  ///< which may be a file
constexpr unsigned kRunsProgram = 1U << 6;    ///< or names the socket of one
constexpr unsigned kNamesFile = kReadsFile | kWritesFile | kOpensDatabase | kRunsProgram;
// How a setting changes.
constexpr unsigned kNeedsRestart = 1U << 7;
constexpr unsigned kFromDatabase = 1U << 8;  ///< a revision may hold it as a global setting
constexpr unsigned kPerHost = 1U << 9;       ///< may differ in a cluster, so the hash leaves it out

struct KeywordUse {
    constexpr KeywordUse(unsigned all, std::string_view of = "", std::string_view with = "")
        : flags(all), library(of), fixed_with(with) {}

    unsigned flags;
    /// The hook library that owns this parameter. Set only if it names a file or a program.
    std::string_view library;
    /// Sibling keywords ("a|b") that commands may not change, such as a program's arguments, or the
    /// address to which a file's secret is sent.
    std::string_view fixed_with;
};

/// The tables are constexpr, so a row that breaks a rule does not compile.
struct Keyword : KeywordValues {
    /// A keyword that is built.
    constexpr Keyword(Scopes where, std::string_view key, KeywordValues values,
                      KeywordDefault usual, KeywordUse used, std::string_view sentence,
                      std::string_view test, std::string_view idle = "")
        : KeywordValues(values),
          scopes(where),
          name(key),
          says(test),
          harmless(idle),
          meaning(sentence),
          standard(usual),
          use(used) {
        const bool is_text =
            type == ValueType::Text || type == ValueType::TextList || type == ValueType::List;
        const unsigned kind = use.flags & (kIsPlain | kIsExpression | kIsSecret | kNamesFile);
        const bool of_hook =
            scopes.contain(Scope::HookParameters) || scopes.contain(Scope::EventLibrary);
        rule(meaning.ends_with('.') && !says.empty(), "give a sentence of meaning, and a test");
        rule(is_text ? std::has_single_bit(kind) : use.flags != 0, "say what the value is");
        rule(!has(kFromDatabase) || !has(kIsSecret | kNamesFile), "this must stay in the file");
        rule(!has(kNamesFile) || type == ValueType::Text, "the guard sees only single texts");
        rule(!of_hook || !is_fixed() || !use.library.empty(), "name the library");
        rule(!name.ends_with("password") || has(kIsSecret), "a password is secret");
    }
    /// A keyword that nothing reads.
    constexpr Keyword(Scopes where, std::string_view key, KeywordValues values, KeywordStatus state,
                      std::string_view reason, std::string_view idle = "",
                      KeywordDefault usual = "", unsigned flags = 0)
        : KeywordValues(values),
          scopes(where),
          name(key),
          status(state),
          says(reason),
          harmless(idle),
          standard(usual),
          use(flags) {
        rule(status != KeywordStatus::Built, "give a default, flags and a meaning");
    }

    /// Does it have any of these flags?
    constexpr bool has(unsigned flags) const { return (use.flags & flags) != 0; }
    /// A command may keep or remove such a setting, but not add or change it.
    constexpr bool is_fixed() const { return has(kRunsProgram) || !use.fixed_with.empty(); }

    Scopes scopes;
    std::string_view name;
    KeywordStatus status = KeywordStatus::Built;
    std::string_view says;
    /// The value (true, 0, iterative …), or several ("a|b"), that asks for nothing: accepted
    /// silently whatever the status. An empty text, list or map never asks for anything.
    std::string_view harmless;
    std::string_view meaning;
    KeywordDefault standard;
    KeywordUse use;

  private:
    static constexpr void rule(bool holds, const char* /*remedy*/) {
        if (!holds) std::abort();
    }
};

std::span<const Keyword> keywords();
/// The rows that have any of these flags.
std::vector<Keyword> keywords_with(unsigned flags);
/// The outermost of those within `scopes`, by their paths, such as "cluster/port".
std::map<std::string, const Keyword*> keyword_paths(unsigned flags,
                                                    const std::vector<Scope>& scopes = {
                                                        Scope::Dhcp4, Scope::Dhcp6});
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
/// True of the library for GSS-TSIG under any of its names, which belongs in DhcpDdns.
inline bool is_gss_tsig_library(std::string_view file) { return file.ends_with("_gss_tsig.so"); }
/// "/usr/lib/…/libdhcp_ha.so" → its row, which may be another in Dhcp6; nullptr: not one of Kea's.
const HookLibrary* find_hook_library(std::string_view file, Family family = Family::V4);

}  // namespace leasehold
