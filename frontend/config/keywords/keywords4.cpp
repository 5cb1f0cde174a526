// tidy: table
// The keywords of Dhcp4 and of what stands inside it, with those that Dhcp6 has too. Ranges and
// defaults are Kea's.
#include "config/keywords/keyword_rows.h"

namespace leasehold {
namespace {

using enum ValueType;
using enum KeywordStatus;

constexpr Scopes kServer = Scope::Dhcp4 | Scope::Dhcp6;
constexpr Scopes kSubnet = Scope::Subnet4 | Scope::Subnet6;
constexpr Scopes kNetwork = Scope::SharedNetwork4 | Scope::SharedNetwork6 | kSubnet;
constexpr Scopes kInherited = kServer | kNetwork;
constexpr Scopes kPools = Scope::Pool4 | Scope::Pool6 | Scope::PdPool;
constexpr Scopes kGuarded = kNetwork | kPools;
constexpr Scopes kClass = Scope::ClientClass4 | Scope::ClientClass6;
constexpr Scopes kHost = Scope::Reservation4 | Scope::Reservation6;
constexpr Scopes kTimes = kInherited | kClass;
constexpr Scopes kInterfaces = Scope::Interfaces4 | Scope::Interfaces6;
constexpr Scopes kDdnsScopes = kInherited | Scope::Pool4 | Scope::Pool6;

// of DHCPv4 alone
constexpr Scopes kInherited4 = Scope::Dhcp4 | Scope::SharedNetwork4 | Scope::Subnet4;
constexpr Scopes kBoot4 = kInherited4 | Scope::ClientClass4 | Scope::Reservation4;

constexpr auto kNoRecords = "delegated prefixes get no DNS records";
constexpr auto kOneSample =
    "20 samples are kept until statistic-sample-count-set-all says otherwise";
constexpr auto kByItself = "a frontend sizes and paces this by itself";

// clang-format off
constexpr Keyword kKeywords4[] = {
    // beside Dhcp4
    {Scope::File, "Dhcp4", Map, Built, "ConfigLoad.LoadsAPlainKeaConfiguration", "", Scope::Dhcp4},
    {Scope::File, "Dhcp6", Map, Built, "ConfigDhcp6.LoadsAPlainKeaConfiguration", "", Scope::Dhcp6},
    {Scope::File, "DhcpDdns", Map, Built, "ConfigDnsZones.ReadsZonesServersAndKeys", "", Scope::Ddns},
    {Scope::File, "Control-agent", Map, Built, "ConfigControl.MapsAControlAgentToControlSockets", "", Scope::ControlAgent},
    {Scope::File, "Netconf", Map, NoEffect, "there is no NETCONF agent", "", Scope::Free},

    // what leases are made of
    {kTimes, "valid-lifetime", Integer, Built, "lifetime_wish.talk"},
    {kTimes, "min-valid-lifetime", Integer, Built, "lifetime_wish.talk"},
    {kTimes, "max-valid-lifetime", Integer, Built, "lifetime_wish.talk"},
    {kInherited, "renew-timer", Integer, Built, "renewal_times.talk"},
    {kInherited, "rebind-timer", Integer, Built, "renewal_times.talk"},
    {kInherited, "calculate-tee-times", Boolean, Built, "renewal_times_calculated.talk"},
    {kInherited, "t1-percent", Real, Built, "ConfigInherit.ResolvesRenewalTimesDownToTheSubnet"},
    {kInherited, "t2-percent", Real, Built, "ConfigInherit.ResolvesRenewalTimesDownToTheSubnet"},
    {kInherited4 | Scope::ClientClass4, "offer-lifetime", Integer, Built, "offer_written.talk", "", Scope::Free, 0, 0, "auto"},
    {kInherited, "cache-threshold", Real, Built, "cache_threshold.talk"},
    {kInherited, "cache-max-age", Integer, Built, "cache_max_age.talk"},
    {kInherited, "adaptive-lease-time-threshold", Real, NoEffect, "it belongs to Kea's allocator flq, which is not needed here", "1.0"},
    {kInherited, "allocator", Word, NoEffect, "addresses are chosen by hashing the client; 'allocation-order: ascending' fills pools in order", "iterative", Scope::Free, 0, 0, "iterative|random|flq|shared-flq"},
    {kInherited, "allocation-order", Word, Built, "allocation_ascending.talk", "", Scope::Free, 0, 0, "hashed|ascending"},
    {kInherited, "store-extended-info", Boolean, Built, "store_extended_info.talk"},
    {kInherited4, "match-client-id", Boolean, Built, "match_client_id_off.talk"},
    {kInherited4, "authoritative", Boolean, Built, "reboot_unknown_authoritative.talk"},
    {Scope::Dhcp4, "echo-client-id", Boolean, Built, "client_id_not_echoed.talk"},
    {kInherited, "rapid-commit", Boolean, Built, "rapid_commit.talk"},
    {kBoot4, "next-server", Text, Built, "boot_fields.talk"},
    {kBoot4, "server-hostname", Text, Built, "boot_fields.talk"},
    {kBoot4, "boot-file-name", Text, Built, "boot_fields.talk"},
    {kServer, "decline-probation-period", Integer, Built, "decline.talk"},
    {kServer, "expired-leases-processing", Map, Built, "ConfigLoad.ReadsGlobalSettings", "", Scope::ExpiredLeases},
    {Scope::ExpiredLeases, "hold-reclaimed-time", Integer, Built, "release_without_affinity.talk"},
    {Scope::ExpiredLeases, "reclaim-timer-wait-time", Integer, NoEffect, kByItself, "10", Scope::Free, 0, 65535},
    {Scope::ExpiredLeases, "flush-reclaimed-timer-wait-time", Integer, NoEffect, kByItself, "25", Scope::Free, 0, 65535},
    {Scope::ExpiredLeases, "max-reclaim-leases", Integer, NoEffect, kByItself, "100"},
    {Scope::ExpiredLeases, "max-reclaim-time", Integer, NoEffect, kByItself, "250", Scope::Free, 0, 65535},
    {Scope::ExpiredLeases, "unwarned-reclaim-cycles", Integer, NoEffect, kByItself, "5", Scope::Free, 0, 65535},

    // Leasehold's own
    {kInherited, "relay-sends-to", Word, Built, "relay_sends_to_one.talk", "", Scope::Free, 0, 0, "auto|all|one"},
    {kServer, "max-declines-per-hour", Integer, Built, "decline_limit.talk"},
    {Scope::Dhcp6, "max-leases-per-client", Integer, Built, "talks/v6/lease_limit.talk"},

    {kServer, "serve-during-outage", Word, Built, "renewal_in_outage.talk", "nothing", Scope::Free, 0, 0, "nothing|renewals"},

    // subnets
    {Scope::Dhcp4 | Scope::SharedNetwork4, "subnet4", MapList, Built, "ConfigLoad.LoadsAPlainKeaConfiguration", "", Scope::Subnet4},
    {Scope::Dhcp4, "shared-networks", MapList, Built, "network_next_subnet.talk", "", Scope::SharedNetwork4},
    {Scope::SharedNetwork4 | Scope::SharedNetwork6, "name", Text, Built, "ConfigNetworks.RefusesUnnamedAndDoubledNetworks"},
    {kSubnet, "subnet", Text, Built, "allocate.talk"},
    {kSubnet, "id", Integer, Built, "ConfigLoad.LoadsAPlainKeaConfiguration", "", Scope::Free, 0, 4294967294},
    {kNetwork, "interface", Text, Built, "relay_selects_subnet.talk"},
    {kNetwork, "relay", Map, Built, "relay_by_address.talk", "", Scope::Relay},
    {Scope::Relay, "ip-addresses", TextList, Built, "relay_by_address.talk"},
    {Scope::Relay, "ip-address", Text, Built, "ConfigLoad.ReadsWhereASubnetIs"},
    {Scope::Subnet4, "pools", MapList, Built, "second_pool.talk", "", Scope::Pool4},
    {Scope::Pool4 | Scope::Pool6, "pool", Text, Built, "ConfigLoad.ReadsEverySpellingOfAPool"},
    {kPools, "pool-id", Integer, Built, "ConfigLoad.ReadsEverySpellingOfAPool"},
    {Scope::Subnet4, "4o6-interface", Text, NotYet, "DHCPv4 over DHCPv6"},
    {Scope::Subnet4, "4o6-interface-id", Text, NotYet, "DHCPv4 over DHCPv6"},
    {Scope::Subnet4, "4o6-subnet", Text, NotYet, "DHCPv4 over DHCPv6"},
    {kServer, "dhcp4o6-port", Integer, NotYet, "DHCPv4 over DHCPv6", "0", Scope::Free, 0, 65535},

    // options
    {kTimes | kPools | kHost, "option-data", MapList, Built, "option_precedence.talk", "", Scope::OptionData},
    {Scope::OptionData, "name", Text, Built, "ConfigOptions.FindsOptionsByNameAndByCode"},
    {Scope::OptionData, "code", Integer, Built, "ConfigOptions.FindsOptionsByNameAndByCode", "", Scope::Free, 0, 65535},
    {Scope::OptionData, "space", Text, Built, "sub_options.talk"},
    {Scope::OptionData, "csv-format", Boolean, Built, "option_data_forms.talk"},
    {Scope::OptionData, "data", Text, Built, "option_data_forms.talk"},
    {Scope::OptionData, "always-send", Boolean, Built, "always_send.talk"},
    {Scope::OptionData, "never-send", Boolean, Built, "never_send_is_sticky.talk"},
    {Scope::OptionData | Scope::OptionDef | kGuarded, "metadata", Map, NoEffect, "it is Kea's own remark", "", Scope::Free},
    {kServer | Scope::ClientClass4, "option-def", MapList, Built, "option_def_types.talk", "", Scope::OptionDef},
    {Scope::OptionDef, "name", Text, Built, "option_def_types.talk"},
    {Scope::OptionDef, "code", Integer, Built, "option_def_types.talk", "", Scope::Free, 0, 65535},
    {Scope::OptionDef, "type", Text, Built, "option_def_types.talk"},
    {Scope::OptionDef, "array", Boolean, Built, "option_def_arrays.talk"},
    {Scope::OptionDef, "record-types", Text, Built, "option_def_records.talk"},
    {Scope::OptionDef, "space", Text, Built, "sub_options.talk"},
    {Scope::OptionDef, "encapsulate", Text, Built, "sub_options.talk"},

    // classes
    {Scope::Dhcp4, "client-classes", MapList, Built, "class_options.talk", "", Scope::ClientClass4},
    {kGuarded | kHost, "client-classes", TextList, Built, "class_guards_pool.talk"},
    {Scope::OptionData, "client-classes", TextList, Built, "option_client_classes.talk"},
    {kGuarded, "client-class", Text, Built, "class_old_keywords.talk"},
    {kGuarded, "evaluate-additional-classes", TextList, Built, "class_additional.talk"},
    {kGuarded, "require-client-classes", TextList, Built, "class_old_keywords.talk"},
    {kClass, "name", Text, Built, "class_options.talk"},
    {kClass, "test", Text, Built, "class_options.talk"},
    {kClass, "template-test", Text, Built, "class_template.talk"},
    {kClass, "only-in-additional-list", Boolean, Built, "class_additional.talk"},
    {kClass, "only-if-required", Boolean, Built, "class_old_keywords.talk"},

    // host reservations
    {Scope::Dhcp4 | Scope::Subnet4, "reservations", MapList, Built, "reserved_address.talk", "", Scope::Reservation4},
    {kHost, "hw-address", Text, Built, "reserved_address.talk"},
    {kHost, "duid", Text, Built, "reserved_by_duid.talk"},
    {Scope::Reservation4, "circuit-id", Text, Built, "reserved_by_circuit_id.talk"},
    {Scope::Reservation4, "client-id", Text, Built, "reserved_by_client_id.talk"},
    {kHost, "flex-id", Text, Built, "reserved_by_flex_id.talk"},
    {Scope::Reservation4, "ip-address", Text, Built, "reserved_address.talk"},
    {kHost, "hostname", Text, Built, "reserved_hostname.talk"},
    {kServer, "host-reservation-identifiers", TextList, Built, "reserved_identifier_order.talk"},
    {kInherited, "reservations-global", Boolean, Built, "reserved_globally.talk"},
    {kInherited, "reservations-in-subnet", Boolean, Built, "reserved_not_in_subnet.talk"},
    {kInherited, "reservations-out-of-pool", Boolean, Built, "reserved_out_of_pool_only.talk"},
    {kInherited, "reservation-mode", Word, Built, "reserved_old_mode.talk", "", Scope::Free, 0, 0, "disabled|off|out-of-pool|global|all"},
    {kServer, "ip-reservations-unique", Boolean, Built, "reserved_for_several.talk"},
    {kServer, "reservations-lookup-first", Boolean, NoEffect, "reservations are always looked up first: it costs nothing", "false"},
    {kServer, "early-global-reservations-lookup", Boolean, Built, "reserved_early.talk"},

    // sockets and threads
    {Scope::Dhcp4, "interfaces-config", Map, Built, "ConfigLoad.ReadsInterfaces", "", Scope::Interfaces4},
    {kInterfaces, "interfaces", TextList, Built, "ConfigLoad.ReadsInterfaces"},
    {Scope::Interfaces4, "dhcp-socket-type", Word, Built, "local_unicast.talk", "", Scope::Free, 0, 0, "raw|udp"},
    {Scope::Interfaces4, "outbound-interface", Word, Built, "system/program/test_sockets.py", "", Scope::Free, 0, 0, "same-as-inbound|use-routing"},
    {kInterfaces, "re-detect", Boolean, Built, "server/sockets/listener_test.cpp"},
    {kInterfaces, "service-sockets-require-all", Boolean, Built, "system/program/test_sockets.py"},
    {kInterfaces, "service-sockets-max-retries", Integer, Built, "system/program/test_sockets.py"},
    {kInterfaces, "service-sockets-retry-wait-time", Integer, Built, "system/program/test_sockets.py"},
    {kServer, "multi-threading", Map, Built, "ConfigLoad.ReadsThreads", "", Scope::MultiThreading},
    {Scope::MultiThreading, "enable-multi-threading", Boolean, Built, "ConfigLoad.ReadsThreads"},
    {Scope::MultiThreading, "thread-pool-size", Integer, Built, "ConfigLoad.ReadsThreads", "", Scope::Free, 0, 256},
    {Scope::MultiThreading, "packet-queue-size", Integer, Built, "ConfigLoad.ReadsThreads", "", Scope::Free, 0, 65535},
    {kServer, "dhcp-queue-control", Map, NoEffect, "each worker has bounded lanes of its own (multi-threading/packet-queue-size)", "", Scope::QueueControl},
    {Scope::QueueControl, "enable-queue", Boolean, NoEffect, kByItself, "false"},
    {Scope::QueueControl, "queue-type", Text, NoEffect, kByItself, "kea-ring4|kea-ring6"},
    {Scope::QueueControl, "capacity", Integer, NoEffect, kByItself, "64"},
    {kServer, "parked-packet-limit", Integer, NoEffect, "no packet is ever parked", "256"},

    // behaviour switches
    {Scope::Dhcp4, "stash-agent-options", Boolean, Built, "stash_agent_options.talk"},
    {Scope::Dhcp4, "compatibility", Map, Built, "ConfigKeywords.RefusesWhatIsNotBuiltYet", "", Scope::Compatibility4},
    {Scope::Compatibility4 | Scope::Compatibility6, "lenient-option-parsing", Boolean, NoEffect, "an option that cannot be read is left out, and the rest of the packet is read", "true"},
    {Scope::Compatibility4, "ignore-dhcp-server-identifier", Boolean, Built, "ignore_server_identifier.talk"},
    {Scope::Compatibility4, "ignore-rai-link-selection", Boolean, Built, "ignore_link_selection.talk"},
    {Scope::Compatibility4, "exclude-first-last-24", Boolean, Built, "exclude_first_last_24.talk"},
    {kServer, "sanity-checks", Map, Built, "server/database/lease_checker_test.cpp", "", Scope::SanityChecks},
    {Scope::SanityChecks, "lease-checks", Word, Built, "server/database/lease_checker_test.cpp", "warn", Scope::Free, 0, 0, "none|warn|fix|fix-del|del"},
    {Scope::SanityChecks, "extended-info-checks", Word, NoEffect, "the database keeps leases sane by its keys", "fix", Scope::Free, 0, 0, "none|fix|strict|pedantic"},

    // dynamic DNS
    {kServer, "dhcp-ddns", Map, Built, "ConfigDdns.ReadsDhcpDdns", "", Scope::DdnsClient},
    {Scope::DdnsClient, "enable-updates", Boolean, Built, "ConfigDdns.ReadsDhcpDdns", "false"},
    {Scope::DdnsClient, "server-ip", Text, Built, "ConfigDdns.ReadsDhcpDdns", "127.0.0.1|::1"},
    {Scope::DdnsClient, "server-port", Integer, Built, "ConfigDdns.ReadsDhcpDdns", "53001", Scope::Free, 0, 65535},
    {Scope::DdnsClient, "sender-ip", Text, Built, "ConfigDdns.ReadsDhcpDdns", "0.0.0.0|::"},
    {Scope::DdnsClient, "sender-port", Integer, Built, "ConfigDdns.ReadsDhcpDdns", "0", Scope::Free, 0, 65535},
    {Scope::DdnsClient, "max-queue-size", Integer, NoEffect, "DNS updates wait in the database, where none is dropped", "1024"},
    {Scope::DdnsClient, "ncr-protocol", Word, Built, "ConfigDdns.ReadsDhcpDdns", "UDP", Scope::Free, 0, 0, "UDP|TCP"},
    {Scope::DdnsClient, "ncr-format", Word, Built, "ConfigDdns.ReadsDhcpDdns", "JSON", Scope::Free, 0, 0, "JSON"},
    {kDdnsScopes, "ddns-send-updates", Boolean, Built, "ConfigDdns.InheritsEverySetting", "true|false"},
    {kDdnsScopes | Scope::DdnsClient, "ddns-override-no-update", Boolean, Built, "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes | Scope::DdnsClient, "ddns-override-client-update", Boolean, Built, "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes, "ddns-replace-client-name", Word, Built, "ConfigDdns.InheritsEverySetting", "never", Scope::Free, 0, 0, "never|always|when-present|when-not-present"},
    {kDdnsScopes, "ddns-generated-prefix", Text, Built, "ConfigDdns.InheritsEverySetting", "myhost"},
    {kDdnsScopes, "ddns-qualifying-suffix", Text, Built, "hostname_qualified.talk"},
    {kDdnsScopes, "ddns-update-on-renew", Boolean, Built, "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes, "ddns-use-conflict-resolution", Boolean, Built, "ConfigDdns.InheritsEverySetting", "true"},
    {kDdnsScopes, "ddns-conflict-resolution-mode", Word, Built, "ConfigDdns.InheritsEverySetting", "check-with-dhcid", Scope::Free, 0, 0, "check-with-dhcid|no-check-with-dhcid|check-exists-with-dhcid|no-check-without-dhcid"},
    {kDdnsScopes, "ddns-ttl", Integer, Built, "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-percent", Real, Built, "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-min", Integer, Built, "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-max", Integer, Built, "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "hostname-char-set", Text, Built, "hostname_cleaned.talk", "[^A-Za-z0-9.-]"},
    {kDdnsScopes, "hostname-char-replacement", Text, Built, "hostname_cleaned.talk"},
    {Scope::PdPool, "ddns-send-updates", Boolean, NoEffect, kNoRecords, "true|false"},
    {Scope::PdPool, "ddns-override-no-update", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-override-client-update", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-replace-client-name", Word, NoEffect, kNoRecords, "never", Scope::Free, 0, 0, "never|always|when-present|when-not-present"},
    {Scope::PdPool, "ddns-generated-prefix", Text, NoEffect, kNoRecords, "myhost"},
    {Scope::PdPool, "ddns-qualifying-suffix", Text, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-update-on-renew", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-use-conflict-resolution", Boolean, NoEffect, kNoRecords, "true"},
    {Scope::PdPool, "ddns-conflict-resolution-mode", Word, NoEffect, kNoRecords, "check-with-dhcid", Scope::Free, 0, 0, "check-with-dhcid|no-check-with-dhcid|check-exists-with-dhcid|no-check-without-dhcid"},
    {Scope::PdPool, "ddns-ttl", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-percent", Real, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-min", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-max", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "hostname-char-set", Text, NoEffect, kNoRecords, "[^A-Za-z0-9.-]"},
    {Scope::PdPool, "hostname-char-replacement", Text, NoEffect, kNoRecords},
    // before Kea 1.6 these stood in dhcp-ddns
    {Scope::DdnsClient, "replace-client-name", Word, Built, "ConfigDdns.ReadsTheOldSpellings", "never", Scope::Free, 0, 0, "never|always|when-present|when-not-present"},
    {Scope::DdnsClient, "override-no-update", Boolean, Built, "ConfigDdns.ReadsTheOldSpellings", "false"},
    {Scope::DdnsClient, "override-client-update", Boolean, Built, "ConfigDdns.ReadsTheOldSpellings", "false"},
    {Scope::DdnsClient, "generated-prefix", Text, Built, "ConfigDdns.ReadsTheOldSpellings", "myhost"},
    {Scope::DdnsClient, "qualifying-suffix", Text, Built, "ConfigHostnames.OldKeywordsStandInDhcpDdns"},
    {Scope::DdnsClient, "hostname-char-set", Text, Built, "ConfigHostnames.OldKeywordsStandInDhcpDdns"},
    {Scope::DdnsClient, "hostname-char-replacement", Text, Built, "ConfigHostnames.OldKeywordsStandInDhcpDdns"},

    // this server, its statistics and its configuration's source
    {kServer, "server-tag", Text, Built, "ConfigControlDatabase.ReadsATagForEachFamily"},
    {kServer, "config-control", Map, Built, "ConfigControlDatabase.ReadsOneDatabase", "", Scope::ConfigControl},
    {Scope::ConfigControl, "config-databases", MapList, Built, "ConfigControlDatabase.ReadsOneDatabase", "", Scope::OtherDatabase},
    {Scope::ConfigControl, "use-lease-database", Boolean, Built, "ConfigControlDatabase.CanBeTheLeaseDatabase"},
    {Scope::ConfigControl, "config-fetch-wait-time", Integer, Built, "ConfigControlDatabase.ReadsOneDatabase", "", Scope::Free, 0, 65535},
    {kServer, "statistic-default-sample-count", Integer, NoEffect, kOneSample, "20"},
    {kServer, "statistic-default-sample-age", Integer, NoEffect, kOneSample, "0"},
    {kServer, "control-sockets", MapList, Built, "ConfigControl.ReadsEveryKindOfSocket", "", Scope::ControlSocket},
    {kServer, "control-socket", Map, Built, "ConfigControl.TakesTheOldKeyword", "", Scope::ControlSocket},
    {kServer, "hooks-libraries", MapList, Built, "ConfigHooks.AcceptsLibrariesThatKeaShips", "", Scope::Hook},
    {Scope::Hook, "library", Text, Built, "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {kServer | Scope::ControlAgent, "loggers", MapList, Built, "ConfigLoad.ReadsLoggers", "", Scope::Logger},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows4() { return kKeywords4; }

}  // namespace leasehold
