#pragma once
// The configuration of an old server for one family, in terms that fit every such server. Readers
// fill it in, and output/ writes it as a configuration. Plain values.
//
// Settings take precedence in this order: host, Site::overrides, pool, subnet, network, global.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "admin/convert/conditions.h"
#include "admin/convert/values.h"
#include "domain/option_schema.h"
#include "domain/reservation.h"

namespace leasehold::convert {

enum class Field : std::uint8_t {
    Option,     ///< Key::name is the space of a sub-option, else empty
    BootField,  ///< Key::name is Leasehold's keyword; the value is its text
    Lifetime,   ///< Key::name is Leasehold's keyword; the value has four octets
    Refusal,    ///< a value that is not empty refuses the client. Key::name is the reason
    Keyword,    ///< as BootField, but Leasehold cannot set it for a class, pool or host
};

struct Key {
    Field field = Field::Option;
    std::string name = {};
    std::uint32_t code = 0;
    auto operator<=>(const Key&) const = default;
};

inline Key option_key(std::uint32_t code) { return {Field::Option, "", code}; }
inline const Key kLifetime{Field::Lifetime, "valid-lifetime"};
inline const Key kLifetimeMin{Field::Lifetime, "min-valid-lifetime"};
inline const Key kLifetimeMax{Field::Lifetime, "max-valid-lifetime"};
inline const Key kPreferred{Field::Lifetime, "preferred-lifetime"};
inline const Key kNextServer{Field::BootField, "next-server"};
inline const Key kServerName{Field::BootField, "server-hostname"};
inline const Key kBootFile{Field::BootField, "boot-file-name"};
inline const Key kRefuse{Field::Refusal, "any"}, kRefuseUnknown{Field::Refusal, "unknown"};

struct Setting {
    Bytes value;
    Origin origin = 0;  ///< 0: a default of the old server
    Guard guard = {};
    /// The space whose sub-options follow the value. If none is set, the option is not sent.
    std::string carries = {};
    bool always_send = false;
    bool is_withheld = false;  ///< the client gets no value, not even that of an outer scope
};

/// For each key, the last setting whose guard holds wins.
using Settings = std::map<Key, std::vector<Setting>>;

/// Adds settings that take precedence, for the clients that pass the guard.
void overlay(Settings& lower, const Settings& upper, const Guard& guard = {});
/// Equal for settings that differ only in their origins.
std::string fingerprint(const Settings& settings);
void set_keyword(Settings& settings, const std::string& keyword, const std::string& text,
                 Origin origin = 0);

struct SitePool {
    Origin origin = 0;
    IpRange range;
    std::uint8_t delegated_length = 0;  ///< 0: a pool of addresses
    Guard guard = {};
    Settings settings = {};
};

struct SiteNetwork {
    Origin origin = 0;
    Settings settings = {};
};

struct SiteSubnet {
    Origin origin = 0;
    Prefix prefix;
    std::string name = {};
    std::string network = {};  ///< a key of Site::networks, or empty
    std::vector<SitePool> pools = {};
    Settings settings = {};
};

struct SiteHost {
    Origin origin = 0;
    HostIdentifier identifier = {};
    std::string name = {};  ///< for people
    std::string hostname = {};
    /// All in one subnet. Without any, the host is valid everywhere.
    std::vector<Ip> addresses = {};
    std::vector<Prefix> prefixes = {};
    std::vector<std::string> classes = {};
    Settings settings = {};

    /// Takes a name that somebody has typed as the host name if it can be one, else for `name`.
    void set_name(const std::string& typed);
};

struct SiteClass {
    Origin origin = 0;
    std::string name;
    std::string test = {};             ///< empty: only hosts are in it
    bool has_hosts = false;            ///< SiteHost::classes names it
    ConfigNode keywords = map_node();  ///< any further ones
};

/// The classes in their order. A test may name only earlier ones.
class SiteClasses {
  public:
    /// Changes the name if it is taken or not allowed. The reference is valid until the next call.
    SiteClass& add(const std::string& name, std::string test, Origin origin);
    /// Adds a class for the clients that pass any of the tests, however many there are.
    SiteClass& add_any(const std::string& name, const std::vector<std::string>& tests,
                       Origin origin);
    /// The class that this result of reference_to() names; nullptr for any other test.
    SiteClass* find(const std::string& test);
    const std::vector<SiteClass>& all() const { return all_; }

  private:
    std::vector<SiteClass> all_;
    std::map<std::string, std::size_t> by_reference_;
    std::map<std::string, std::size_t> uses_;  ///< of each name
};

/// The test for membership. It shows whether the class asks_if_known().
std::string reference_to(const SiteClass& client_class);

/// The sizes of the code and the length of a space's sub-options, in octets.
struct SpaceLayout {
    std::size_t code = 1, length = 1;
    bool has_end = false;  ///< the octet 255 follows the last one
};

struct Site {
    Family family = Family::V4;
    Settings global = {}, overrides = {};
    std::map<std::string, SiteNetwork> networks = {};
    std::vector<SiteSubnet> subnets = {};
    /// If hosts in one subnet share an identifier, the first wins.
    std::vector<SiteHost> hosts = {};
    SiteClasses classes = {};
    std::map<std::uint32_t, CustomOption> definitions = {};  ///< by code
    std::map<std::string, SpaceLayout> spaces = {};
    std::set<std::uint32_t> always_sent = {};  ///< options, wherever they are set
    /// The options whose sub-options some test reads.
    std::set<std::uint32_t> tested_containers = {};
    /// The shortest lease that a client can ask for where no minimum is set; 0: the usual one.
    std::uint32_t lifetime_floor = 0;
    std::vector<std::string> interfaces = {};  ///< empty: all
    ConfigNode keywords = map_node();          ///< any further global ones
    std::map<std::string, ConfigNode> libraries =
        {};                       ///< their parameters, by names such as "bootp"
    ConfigNode dns = map_node();  ///< the section DhcpDdns

    /// Finds the position of an address's subnet.
    PrefixIndex index() const;
    ConfigNode& library(const std::string& name) {
        return libraries.try_emplace(name, map_node()).first->second;
    }
    /// Leasehold pings by default, so switching that off takes the library too.
    void set_pings(bool are_on);
    bool pings() const;
    /// Sets the expression for IdentifierType::FlexId. False: it has another one.
    bool identify_by(const std::string& expression);
    /// Adds an entry to flex_option. `action` is "add" or "supersede".
    void compute_option(std::uint32_t code, std::string_view action, const std::string& expression,
                        const std::string& client_class, Origin origin);
};

}  // namespace leasehold::convert
