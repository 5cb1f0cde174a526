// tidy: table
#include "codec/option_defs6.h"

#include <algorithm>
#include <utility>

#include "codec/option_defs.h"

namespace leasehold {

namespace {

using enum OptionType;
constexpr bool kMany = true, kSole = false;

constexpr OptionType kAssociation6[] = {Uint32, Uint32, Uint32};
constexpr OptionType kAddress6[] = {Ipv6Address, Uint32, Uint32};
constexpr OptionType kPrefix6[] = {Uint32, Uint32, Uint8, Ipv6Address};
constexpr OptionType kStatus6[] = {Uint16, String};
constexpr OptionType kVendorClass6[] = {Uint32, LongTuple};
constexpr OptionType kCivic6[] = {Uint8, Uint16, Binary};
constexpr OptionType kRemoteId6[] = {Uint32, Binary};
constexpr OptionType kFqdn6[] = {Uint8, Fqdn};
constexpr OptionType kLeaseQuery6[] = {Uint8, Ipv6Address};
constexpr OptionType kRelayData6[] = {Ipv6Address, Binary};
constexpr OptionType kInterface6[] = {Uint8, Uint8, Uint8};
constexpr OptionType kVirtualSubnet6[] = {Uint8, Binary};
constexpr OptionType kRdnssSelection6[] = {Ipv6Address, Uint8, Fqdn};
constexpr OptionType kKeyCenter6[] = {Uint16, Uint16, Uint8, Uint16, Ipv6Address, String};
constexpr OptionType kPolicy6[] = {Uint8, Uint8, Ipv6Prefix};
constexpr OptionType kPrefixes64[] = {Ipv6Prefix, Ipv6Prefix, Ipv6Prefix};
constexpr OptionType kVersion6[] = {Uint16, Uint16};
constexpr OptionType kReconfigureData6[] = {Uint32, Binary};
constexpr OptionType kDistributionManager6[] = {Uint16, Fqdn};

// Codes are IANA's. Names and types are Kea's as far as it has them, else IANA's and the RFC's:
// Binary where the value has a structure of its own. User and vendor classes, which Kea calls
// binary, are the tuples that they are. Its example lets the last field of options 36 and 62 stand
// several times. No option holds the space of whole messages, though associations and their
// addresses do hold such options.
constexpr OptionDef kOptionDefs6[] = {
    {1, "clientid", Binary},
    {2, "serverid", Binary},
    {3, "ia-na", Record, kSole, {}, kAssociation6},
    {4, "ia-ta", Uint32},
    {5, "iaaddr", Record, kSole, {}, kAddress6},
    {6, "oro", Uint16, kMany},
    {7, "preference", Uint8},
    {8, "elapsed-time", Uint16},
    {9, "relay-msg", Binary},
    {11, "auth", Binary},
    {12, "unicast", Ipv6Address},
    {13, "status-code", Record, kSole, {}, kStatus6},
    {14, "rapid-commit", Empty},
    {15, "user-class", LongTuple, kMany},
    {16, "vendor-class", Record, kMany, {}, kVendorClass6},
    {17, "vendor-opts", Uint32, kSole, "vendor-opts-space"},
    {18, "interface-id", Binary},
    {19, "reconf-msg", Uint8},
    {20, "reconf-accept", Empty},
    {21, "sip-server-dns", Fqdn, kMany},
    {22, "sip-server-addr", Ipv6Address, kMany},
    {23, "dns-servers", Ipv6Address, kMany},
    {24, "domain-search", Fqdn, kMany},
    {25, "ia-pd", Record, kSole, {}, kAssociation6},
    {26, "iaprefix", Record, kSole, {}, kPrefix6},
    {27, "nis-servers", Ipv6Address, kMany},
    {28, "nisp-servers", Ipv6Address, kMany},
    {29, "nis-domain-name", Fqdn, kMany},
    {30, "nisp-domain-name", Fqdn, kMany},
    {31, "sntp-servers", Ipv6Address, kMany},
    {32, "information-refresh-time", Uint32},
    {33, "bcmcs-server-dns", Fqdn, kMany},
    {34, "bcmcs-server-addr", Ipv6Address, kMany},
    {36, "geoconf-civic", Record, kMany, {}, kCivic6},
    {37, "remote-id", Record, kSole, {}, kRemoteId6},
    {38, "subscriber-id", Binary},
    {39, "client-fqdn", Record, kSole, {}, kFqdn6},
    {40, "pana-agent", Ipv6Address, kMany},
    {41, "new-posix-timezone", String},
    {42, "new-tzdb-timezone", String},
    {43, "ero", Uint16, kMany},
    {44, "lq-query", Record, kSole, {}, kLeaseQuery6},
    {45, "client-data", Empty},
    {46, "clt-time", Uint32},
    {47, "lq-relay-data", Record, kSole, {}, kRelayData6},
    {48, "lq-client-link", Ipv6Address, kMany},
    {49, "mip6-hnidf", Fqdn},
    {50, "mip6-vdinf", Binary},
    {51, "v6-lost", Fqdn},
    {52, "capwap-ac-v6", Ipv6Address, kMany},
    {53, "relay-id", Binary},
    {54, "ipv6-address-mos", Binary},
    {55, "ipv6-fqdn-mos", Binary},
    {56, "ntp-server", Empty, kSole, "v6-ntp-server-suboptions"},
    {57, "v6-access-domain", Fqdn},
    {58, "sip-ua-cs-list", Fqdn, kMany},
    {59, "bootfile-url", String},
    {60, "bootfile-param", LongTuple, kMany},
    {61, "client-arch-type", Uint16, kMany},
    {62, "nii", Record, kMany, {}, kInterface6},
    {63, "geolocation", Binary},
    {64, "aftr-name", Fqdn},
    {65, "erp-local-domain-name", Fqdn},
    {66, "rsoo", Empty, kSole, "rsoo-opts"},
    {67, "pd-exclude", Ipv6Prefix},  // in a configuration; on the wire it is shorter: codec/ia.h
    {68, "vss", Record, kSole, {}, kVirtualSubnet6},
    {69, "mip6-idinf", Binary},
    {70, "mip6-udinf", Binary},
    {71, "mip6-hnp", Binary},
    {72, "mip6-haa", Ipv6Address},
    {73, "mip6-haf", Fqdn},
    {74, "rdnss-selection", Record, kMany, {}, kRdnssSelection6},
    {75, "krb-principal-name", Binary},
    {76, "krb-realm-name", String},
    {77, "krb-default-realm-name", String},
    {78, "krb-kdc", Record, kSole, {}, kKeyCenter6},
    {79, "client-linklayer-addr", Binary},
    {80, "link-address", Ipv6Address},
    {81, "radius", Binary},
    {82, "solmax-rt", Uint32},
    {83, "inf-max-rt", Uint32},
    {84, "addrsel", Binary},
    {85, "addrsel-table", Record, kSole, {}, kPolicy6},
    {86, "v6-pcp-server", Ipv6Address, kMany},
    {87, "dhcpv4-message", Binary},
    {88, "dhcp4o6-server-addr", Ipv6Address, kMany},
    {90, "s46-br", Ipv6Address},  // RFC 8539; 89 and 91 to 93 stand in containers only
    {94, "s46-cont-mape", Empty, kSole, "s46-cont-mape-options"},
    {95, "s46-cont-mapt", Empty, kSole, "s46-cont-mapt-options"},
    {96, "s46-cont-lw", Empty, kSole, "s46-cont-lw-options"},
    {97, "4rd", Empty, kSole, "4rd-options"},
    {100, "lq-base-time", Uint32},
    {101, "lq-start-time", Uint32},
    {102, "lq-end-time", Uint32},
    {103, "v6-captive-portal", String},
    {104, "mpl-parameters", Binary},
    {105, "ani-att", Uint16},
    {106, "ani-network-name", String},
    {107, "ani-ap-name", String},
    {108, "ani-ap-bssid", Binary},
    {109, "ani-operator-id", Uint32},
    {110, "ani-operator-realm", String},
    {111, "s46-priority", Uint16, kMany},
    {112, "mud-url-v6", String},
    {113, "v6-prefix64", Record, kSole, {}, kPrefixes64},
    {114, "f-binding-status", Uint8},
    {115, "f-connect-flags", Uint16},
    {116, "f-dns-removal-info", Binary},
    {117, "f-dns-host-name", Fqdn},
    {118, "f-dns-zone-name", Fqdn},
    {119, "f-dns-flags", Uint16},
    {120, "f-expiration-time", Uint32},
    {121, "f-max-unacked-bndupd", Uint32},
    {122, "f-mclt", Uint32},
    {123, "f-partner-lifetime", Uint32},
    {124, "f-partner-lifetime-sent", Uint32},
    {125, "f-partner-down-time", Uint32},
    {126, "f-partner-raw-clt-time", Uint32},
    {127, "f-protocol-version", Record, kSole, {}, kVersion6},
    {128, "f-keepalive-time", Uint32},
    {129, "f-reconfigure-data", Record, kSole, {}, kReconfigureData6},
    {130, "f-relationship-name", String},
    {131, "f-server-flags", Uint8},
    {132, "f-server-state", Uint8},
    {133, "f-start-time-of-state", Uint32},
    {134, "f-state-expiration-time", Uint32},
    {135, "relay-source-port", Uint16},
    {136, "v6-sztp-redirect", LongTuple, kMany},
    {137, "s46-bind-ipv6-prefix", Ipv6Prefix},
    {138, "ia-ll", Record, kSole, {}, kAssociation6},
    {139, "lladdr", Binary},
    {140, "slap-quad", Uint8, kMany},
    {141, "v6-dots-ri", Fqdn},
    {142, "v6-dots-address", Ipv6Address, kMany},
    {143, "ipv6-address-andsf", Ipv6Address, kMany},
    {144, "v6-dnr", Dnr6},
    {145, "registered-domain", Fqdn},
    {146, "forward-dist-manager", Record, kSole, {}, kDistributionManager6},
    {147, "reverse-dist-manager", Record, kSole, {}, kDistributionManager6},
    {148, "addr-reg-enable", Empty},
    {149, "ia-srv6-locator", Record, kSole, {}, kAssociation6},
    {150, "ialocator", Binary},
};

// The first and last codes of the rows above that Kea 3.0 lacks.
constexpr std::pair<std::uint16_t, std::uint16_t> kBeyondKea[] = {
    {49, 50}, {54, 55},  {63, 63},   {68, 73},   {75, 78},   {81, 81},   {84, 86},
    {90, 90}, {97, 102}, {104, 134}, {137, 142}, {145, 147}, {149, 150},
};

// RFC 7598: which options stand in which container.
constexpr OptionType kMappingRule[] = {Uint8, Uint8, Uint8, Ipv4Address, Ipv6Prefix};
constexpr OptionType kBinding46[] = {Ipv4Address, Ipv6Prefix};
constexpr OptionType kPorts46[] = {Uint8, Psid};
constexpr OptionDef kMapE[] = {
    {89, "s46-rule", Record, kSole, "s46-rule-options", kMappingRule},
    {90, "s46-br", Ipv6Address},
};
constexpr OptionDef kMapT[] = {
    {89, "s46-rule", Record, kSole, "s46-rule-options", kMappingRule},
    {91, "s46-dmr", Ipv6Prefix},
};
constexpr OptionDef kLightweight4over6[] = {
    {90, "s46-br", Ipv6Address},
    {92, "s46-v4v6bind", Record, kSole, "s46-v4v6bind-options", kBinding46},
};
constexpr OptionDef kPortOptions46[] = {{93, "s46-portparams", Record, kSole, {}, kPorts46}};

// RFC 7600: what stands in option 97.
constexpr OptionType k4rdMapRule[] = {Uint8, Uint8, Uint8, Uint8, Ipv4Address, Ipv6Address};
constexpr OptionType k4rdOtherRule[] = {Uint8, Uint8, Uint16};
constexpr OptionDef k4rd[] = {
    {98, "4rd-map-rule", Record, kSole, {}, k4rdMapRule},
    {99, "4rd-non-map-rule", Record, kSole, {}, k4rdOtherRule},
};

// RFC 5908 §4.
constexpr OptionDef kTimeSources[] = {
    {1, "ntp-server-address", Ipv6Address},
    {2, "ntp-server-multicast", Ipv6Address},
    {3, "ntp-server-fqdn", Fqdn},
};

// Of option 17 for the enterprise 4491.
constexpr OptionDef kDocsis3For6[] = {
    {1, "oro", Uint16, kMany},   {2, "device-type", String},
    {10, "vendor-type", String}, {32, "tftp-servers", Ipv6Address, kMany},
    {33, "config-file", String}, {34, "syslog-servers", Ipv6Address, kMany},
    {36, "device-id", Binary},   {37, "time-servers", Ipv6Address, kMany},
    {38, "time-offset", Int32},  {1026, "cmts-cm-mac", Binary},
};

constexpr OptionSpace kSpaces6[] = {
    {kOptionSpace6, kOptionDefs6},
    {"s46-cont-mape-options", kMapE},
    {"s46-cont-mapt-options", kMapT},
    {"s46-cont-lw-options", kLightweight4over6},
    {"s46-rule-options", kPortOptions46},
    {"s46-v4v6bind-options", kPortOptions46},
    {"4rd-options", k4rd},
    {"v6-ntp-server-suboptions", kTimeSources},
    {"vendor-4491", kDocsis3For6},
    {"docsis3-v6", kDocsis3For6},
    // Filled by the configuration.
    {"vendor-opts-space", {}},
    {"rsoo-opts", {}},
};

static_assert(std::ranges::all_of(kSpaces6, [](const OptionSpace& space) {
    return std::ranges::is_sorted(space.defs, std::ranges::less_equal{}, &OptionDef::code);
}));

}  // namespace

std::span<const OptionSpace> option_spaces6() { return kSpaces6; }

bool is_defined_by_kea(Family family, std::uint16_t code) {
    if (find_option(family, code) == nullptr) return false;
    return family == Family::V4 || std::ranges::none_of(kBeyondKea, [&](const auto& range) {
               return code >= range.first && code <= range.second;
           });
}

}  // namespace leasehold
