// tidy: table
// The keywords of Dhcp4 and of what stands inside it, with those that Dhcp6 has too.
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
constexpr Scopes kOwnBoot4 = Scope::Dhcp4 | Scope::ClientClass4 | Scope::Reservation4;
constexpr Scopes kBoot4 = kInherited4 | kOwnBoot4;

constexpr auto kNoRecords = "delegated prefixes get no DNS records";
constexpr auto kOneSample =
    "20 samples are kept until statistic-sample-count-set-all says otherwise";
constexpr auto kByItself = "a frontend sizes and paces this by itself";

// clang-format off
constexpr Keyword kKeywords4[] = {
    // beside Dhcp4
    {Scope::File, "Dhcp4", {Map, Scope::Dhcp4}, "", kIsPlain, "The settings of the DHCPv4 service.", "ConfigLoad.LoadsAPlainKeaConfiguration"},
    {Scope::File, "Dhcp6", {Map, Scope::Dhcp6}, "", kIsPlain, "The settings of the DHCPv6 service.", "ConfigDhcp6.LoadsAPlainKeaConfiguration"},
    {Scope::File, "DhcpDdns", {Map, Scope::Ddns}, "", kIsPlain, "The zones, servers and keys for DNS updates.", "ConfigDnsZones.ReadsZonesServersAndKeys"},
    {Scope::File, "Control-agent", {Map, Scope::ControlAgent}, "", kIsPlain, "Control sockets, written as for Kea's control agent.", "ConfigControl.MapsAControlAgentToControlSockets"},
    {Scope::File, "Netconf", Map, NoEffect, "there is no NETCONF agent"},

    // what leases are made of
    {kTimes, "valid-lifetime", Integer, "7200", kFromDatabase, "Seconds that a lease lasts (4294967295: for ever). A class that sets a minimum or maximum does not inherit it.", "lifetime_wish.talk"},
    {kTimes, "min-valid-lifetime", Integer, "", kFromDatabase, "The fewest seconds that a client may ask for, by default valid-lifetime.", "lifetime_wish.talk"},
    {kTimes, "max-valid-lifetime", Integer, "", kFromDatabase, "The most seconds that a client may ask for, by default valid-lifetime.", "lifetime_wish.talk"},
    {kInherited, "renew-timer", Integer, "", kFromDatabase, "Seconds until a client renews its lease (T1). It is sent only if below T2 and the lifetime. DHCPv6 needs a T2 for it.", "renewal_times.talk"},
    {kInherited, "rebind-timer", Integer, "", kFromDatabase, "Seconds until a client asks any server to extend its lease (T2). It is sent only if below the lifetime (in DHCPv6, the preferred one).", "renewal_times.talk"},
    {kInherited, "calculate-tee-times", Boolean, {"false|true", kShownGlobally}, kFromDatabase, "Computes T1 and T2 from t1-percent and t2-percent where no timer is set.", "renewal_times_calculated.talk"},
    {kInherited, "t1-percent", Real, {"0.5", kShownGlobally}, kFromDatabase, "The computed T1, as a fraction of the lifetime (in DHCPv6, the preferred one).", "ConfigInherit.ResolvesRenewalTimesDownToTheSubnet"},
    {kInherited, "t2-percent", Real, {"0.875|0.8", kShownGlobally}, kFromDatabase, "The computed T2, as a fraction of the lifetime (in DHCPv6, the preferred one).", "ConfigInherit.ResolvesRenewalTimesDownToTheSubnet"},
    {kInherited4 | Scope::ClientClass4, "offer-lifetime", {Integer, 0, 4294967295, "auto"}, "auto", kFromDatabase, "Seconds for which the database holds an offered address (0: never; auto: 10 s, if two frontends might offer it).", "offer_written.talk"},
    {kInherited, "cache-threshold", Real, {"0.25", kShownGlobally}, kFromDatabase, "The fraction of the lifetime (in DHCPv6, the preferred one) during which a renewal leaves a lease unchanged (0: never).", "cache_threshold.talk"},
    {kInherited, "cache-max-age", Integer, "", kFromDatabase, "The age in seconds up to which a renewal leaves a lease unchanged, within cache-threshold (0: never).", "cache_max_age.talk"},
    {kInherited, "adaptive-lease-time-threshold", Real, NoEffect, "it belongs to Kea's allocator flq, which is not needed here", "1.0", "", kFromDatabase},
    {kInherited, "allocator", {Word, "iterative|random|flq|shared-flq"}, NoEffect, "addresses are chosen by hashing the client; 'allocation-order: ascending' fills pools in order", "iterative", {"iterative", kShownGlobally}, kFromDatabase},
    {kInherited, "allocation-order", {Word, "hashed|ascending"}, "hashed", kFromDatabase, "Whether a hash of the client picks its address, or pools fill in order.", "allocation_ascending.talk"},
    {kInherited, "store-extended-info", Boolean, {"false", kShownGlobally}, kFromDatabase, "Stores the relay's options with the lease. DHCPv4 always does with lease queries or stash-agent-options.", "store_extended_info.talk"},
    {kInherited4, "match-client-id", Boolean, {"true", kShownGlobally}, kFromDatabase, "Recognises a client by its client identifier, if it sends one, instead of its hardware address.", "match_client_id_off.talk"},
    {kInherited4, "authoritative", Boolean, {"false", kShownGlobally}, kFromDatabase, "Sends a NAK to an unknown client that reboots with an address of this network, instead of staying silent. Set it if the network has no other DHCP server.", "reboot_unknown_authoritative.talk"},
    {Scope::Dhcp4, "echo-client-id", Boolean, {"true", kShown}, kFromDatabase, "Repeats the client identifier in answers (RFC 6842).", "client_id_not_echoed.talk"},
    {kInherited, "rapid-commit", Boolean, "false", kFromDatabase, "Gives a lease in two messages to a client that asks for it. Each forged message then takes a whole lease.", "rapid_commit.talk"},
    {kBoot4, "next-server", Text, {"0.0.0.0", kOwnBoot4}, kIsPlain | kFromDatabase, "The address of the boot server (siaddr).", "boot_fields.talk"},
    {kBoot4, "server-hostname", Text, {"", kOwnBoot4}, kIsPlain | kFromDatabase, "The name of the boot server (sname).", "boot_fields.talk"},
    {kBoot4, "boot-file-name", Text, {"", kOwnBoot4}, kIsPlain | kFromDatabase, "The file that the client boots.", "boot_fields.talk"},
    {kServer, "decline-probation-period", Integer, "86400", kFromDatabase, "Seconds for which a declined address stays out of use.", "decline.talk"},
    {kServer, "expired-leases-processing", {Map, Scope::ExpiredLeases}, {"", kShown}, kFromDatabase, "What happens to leases that have ended.", "ConfigLoad.ReadsGlobalSettings"},
    {Scope::ExpiredLeases, "hold-reclaimed-time", Integer, "3600", kFromDatabase, "Seconds for which an ended lease is remembered for its client. Others may still get the address. A frontend with both families deletes leases after the longer time.", "release_without_affinity.talk"},
    {Scope::ExpiredLeases, "reclaim-timer-wait-time", {Integer, 0, 65535}, NoEffect, kByItself, "10", {"10", kShown}, kFromDatabase},
    {Scope::ExpiredLeases, "flush-reclaimed-timer-wait-time", {Integer, 0, 65535}, NoEffect, kByItself, "25", {"25", kShown}, kFromDatabase},
    {Scope::ExpiredLeases, "max-reclaim-leases", Integer, NoEffect, kByItself, "100", {"100", kShown}, kFromDatabase},
    {Scope::ExpiredLeases, "max-reclaim-time", {Integer, 0, 65535}, NoEffect, kByItself, "250", {"250", kShown}, kFromDatabase},
    {Scope::ExpiredLeases, "unwarned-reclaim-cycles", {Integer, 0, 65535}, NoEffect, kByItself, "5", {"5", kShown}, kFromDatabase},

    // Leasehold's own
    {kInherited, "relay-sends-to", {Word, "auto|all|one"}, "auto", kFromDatabase, "Whether relays send each message to all frontends or to one. With auto, frontends find that out for each relay, but with high-availability it means all.", "relay_sends_to_one.talk"},
    {kServer, "max-declines-per-hour", Integer, "4", kFromDatabase, "How many addresses one client may take out of use in an hour (0: no limit).", "decline_limit.talk"},
    {Scope::Dhcp6, "max-leases-per-client", Integer, "64", kFromDatabase, "How many addresses and prefixes one DUID may hold in a subnet or shared network, besides reserved ones (0: no limit).", "talks/v6/lease_limit.talk"},

    {kServer, "serve-during-outage", {Word, "nothing|renewals"}, "nothing", kFromDatabase, "What a frontend answers while no frontend reaches the database.", "renewal_in_outage.talk", "nothing"},

    // subnets
    {Scope::Dhcp4 | Scope::SharedNetwork4, "subnet4", {MapList, Scope::Subnet4}, {"", kShown}, kIsPlain, "The IPv4 subnets.", "ConfigLoad.LoadsAPlainKeaConfiguration"},
    {Scope::Dhcp4, "shared-networks", {MapList, Scope::SharedNetwork4}, {"", kShown}, kIsPlain, "Groups of subnets that are on one link.", "network_next_subnet.talk"},
    {Scope::SharedNetwork4 | Scope::SharedNetwork6, "name", Text, "", kIsPlain, "The unique name of the shared network.", "ConfigNetworks.RefusesUnnamedAndDoubledNetworks"},
    {kSubnet, "subnet", Text, "", kIsPlain, "The subnet's prefix, as ADDRESS/LENGTH.", "allocate.talk"},
    {kSubnet, "id", {Integer, 0, 4294967294}, "", kIsPlain, "The number that ties leases and reservations to the subnet. Never change it.", "ConfigLoad.LoadsAPlainKeaConfiguration"},
    {kNetwork, "interface", Text, {"", kShown}, kIsPlain | kPerHost, "The interface on which local clients of this network are heard.", "relay_selects_subnet.talk"},
    {kNetwork, "relay", {Map, Scope::Relay}, {"", kShown}, kIsPlain, "The relays whose clients belong to this network.", "relay_by_address.talk"},
    {Scope::Relay, "ip-addresses", TextList, {"", kShown}, kIsPlain, "The relays' addresses: giaddr in DHCPv4, the link address in DHCPv6.", "relay_by_address.talk"},
    {Scope::Relay, "ip-address", Text, "", kIsPlain, "An older form of ip-addresses, for one relay.", "ConfigLoad.ReadsWhereASubnetIs"},
    {Scope::Subnet4, "pools", {MapList, Scope::Pool4}, {"", kShown}, kIsPlain, "The ranges from which clients get addresses.", "second_pool.talk"},
    {Scope::Pool4 | Scope::Pool6, "pool", Text, "", kIsPlain, "The addresses, as FIRST - LAST or as a prefix.", "ConfigLoad.ReadsEverySpellingOfAPool"},
    {kPools, "pool-id", Integer, "", kIsPlain, "The number of the pool in statistics.", "ConfigLoad.ReadsEverySpellingOfAPool"},
    {Scope::Subnet4, "4o6-interface", Text, NotYet, "DHCPv4 over DHCPv6", "", {"", kShown}},
    {Scope::Subnet4, "4o6-interface-id", Text, NotYet, "DHCPv4 over DHCPv6", "", {"", kShown}},
    {Scope::Subnet4, "4o6-subnet", Text, NotYet, "DHCPv4 over DHCPv6", "", {"", kShown}},
    {kServer, "dhcp4o6-port", {Integer, 0, 65535}, NotYet, "DHCPv4 over DHCPv6", "0", {"0", kShown}},

    // options
    {kTimes | kPools | kHost, "option-data", {MapList, Scope::OptionData}, {"", kShown}, kIsPlain, "The options that clients get.", "option_precedence.talk"},
    {Scope::OptionData, "name", Text, "", kIsPlain, "The option's name, which can replace its code.", "ConfigOptions.FindsOptionsByNameAndByCode"},
    {Scope::OptionData, "code", {Integer, 0, 65535}, "", kIsPlain, "The option's number, which can replace its name.", "ConfigOptions.FindsOptionsByNameAndByCode"},
    {Scope::OptionData, "space", Text, {"dhcp4|dhcp6", kShown}, kIsPlain, "The option space that has the option.", "sub_options.talk"},
    {Scope::OptionData, "csv-format", Boolean, "", kIsPlain, "Whether data is values between commas, as by default for a defined option, or hexadecimal.", "option_data_forms.talk"},
    {Scope::OptionData, "data", Text, "", kIsPlain, "The option's value.", "option_data_forms.talk"},
    {Scope::OptionData, "always-send", Boolean, {"false", kShown}, kIsPlain, "Sends the option even if the client does not ask for it, except v6-only-preferred.", "always_send.talk"},
    {Scope::OptionData, "never-send", Boolean, {"false", kShown}, kIsPlain, "Withholds the option, whichever level sets it, and ignores client-classes. An encapsulated sub-option from another level is still sent.", "never_send_is_sticky.talk"},
    {Scope::OptionData | Scope::OptionDef | kGuarded, "metadata", Map, NoEffect, "it is Kea's own remark"},
    {kServer | Scope::ClientClass4, "option-def", {MapList, Scope::OptionDef}, {"", kShown}, kIsPlain, "Definitions of options that are not standard. Classes have them only in Dhcp4.", "option_def_types.talk"},
    {Scope::OptionDef, "name", Text, "", kIsPlain, "The name of the new option.", "option_def_types.talk"},
    {Scope::OptionDef, "code", {Integer, 0, 65535}, "", kIsPlain, "The number of the new option.", "option_def_types.talk"},
    {Scope::OptionDef, "type", Text, "", kIsPlain, "The type of its value, such as uint16, string or record.", "option_def_types.talk"},
    {Scope::OptionDef, "array", Boolean, {"false", kShown}, kIsPlain, "Lets the value, or a record's last field, repeat.", "option_def_arrays.talk"},
    {Scope::OptionDef, "record-types", Text, {"", kShown}, kIsPlain, "The types of a record's fields, between commas.", "option_def_records.talk"},
    {Scope::OptionDef, "space", Text, {"dhcp4|dhcp6", kShown}, kIsPlain, "The option space that gets the option.", "sub_options.talk"},
    {Scope::OptionDef, "encapsulate", Text, {"", kShown}, kIsPlain, "The option space of its sub-options.", "sub_options.talk"},

    // classes
    {Scope::Dhcp4, "client-classes", {MapList, Scope::ClientClass4}, {"", kShown}, kIsPlain, "The classes of clients, in the order of their evaluation.", "class_options.talk"},
    {kGuarded | kHost, "client-classes", TextList, {"", kHost}, kIsPlain, "Admits only members of one of these classes or, in a reservation, puts the client into them.", "class_guards_pool.talk"},
    {Scope::OptionData, "client-classes", TextList, "", kIsPlain, "Sends the option only to members of one of these classes. An encapsulated sub-option ignores it.", "option_client_classes.talk"},
    {kGuarded, "client-class", Text, "", kIsPlain, "An older form of client-classes, for one class.", "class_old_keywords.talk"},
    {kGuarded, "evaluate-additional-classes", TextList, "", kIsPlain, "Classes that are tested once the client is served from here.", "class_additional.talk"},
    {kGuarded, "require-client-classes", TextList, "", kIsPlain, "An older name for evaluate-additional-classes.", "class_old_keywords.talk"},
    {kClass, "name", Text, "", kIsPlain, "The unique name of the class.", "class_options.talk"},
    {kClass, "test", Text, "", kIsExpression, "An expression that is true for the members.", "class_options.talk"},
    {kClass, "template-test", Text, "", kIsExpression, "An expression whose result names the client's subclass.", "class_template.talk"},
    {kClass, "only-in-additional-list", Boolean, "false", kIsPlain, "Tests the class only where evaluate-additional-classes names it.", "class_additional.talk"},
    {kClass, "only-if-required", Boolean, "false", kIsPlain, "An older name for only-in-additional-list.", "class_old_keywords.talk"},
    {kServer, "additional-class-lifetimes", Boolean, "false", kFromDatabase, "Applies the valid and preferred lifetimes of the classes in evaluate-additional-classes, so that a pool can have its own.", "lifetime_of_pool.talk"},

    // host reservations
    {Scope::Dhcp4 | Scope::Subnet4, "reservations", {MapList, Scope::Reservation4}, {"", kShown}, kIsPlain, "Addresses, names and options for particular clients.", "reserved_address.talk"},
    {kHost, "hw-address", Text, "", kIsPlain, "Identifies the client by its hardware address.", "reserved_address.talk"},
    {kHost, "duid", Text, "", kIsPlain, "Identifies the client by its DUID.", "reserved_by_duid.talk"},
    {Scope::Reservation4, "circuit-id", Text, "", kIsPlain, "Identifies the client by its relay's circuit identifier.", "reserved_by_circuit_id.talk"},
    {Scope::Reservation4, "client-id", Text, "", kIsPlain, "Identifies the client by option 61.", "reserved_by_client_id.talk"},
    {kHost, "flex-id", Text, "", kIsPlain, "Identifies the client by the result of identifier-expression. Add flex-id to host-reservation-identifiers.", "reserved_by_flex_id.talk"},
    {Scope::Reservation4, "ip-address", Text, "", kIsPlain, "The reserved address.", "reserved_address.talk"},
    {kHost, "hostname", Text, {"", kShown}, kIsPlain, "The name that the client gets.", "reserved_hostname.talk"},
    {kServer, "host-reservation-identifiers", TextList, "", kIsPlain | kFromDatabase, "The kinds of identifier by which reservations are searched, in order.", "reserved_identifier_order.talk"},
    {kInherited, "reservations-global", Boolean, {"false", kShownGlobally}, kFromDatabase, "Searches the global reservations.", "reserved_globally.talk"},
    {kInherited, "reservations-in-subnet", Boolean, {"true", kShownGlobally}, kFromDatabase, "Searches the subnet's reservations.", "reserved_not_in_subnet.talk"},
    {kInherited, "reservations-out-of-pool", Boolean, {"false", kShownGlobally}, kFromDatabase, "Declares that reserved addresses lie outside the pools. Those that a subnet reserves inside one count as not reserved.", "reserved_out_of_pool_only.talk"},
    {kInherited, "reservation-mode", {Word, "disabled|off|out-of-pool|global|all"}, "", kFromDatabase, "An older form of reservations-global, reservations-in-subnet and reservations-out-of-pool.", "reserved_old_mode.talk"},
    {kServer, "ip-reservations-unique", Boolean, {"true", kShown}, kFromDatabase, "Refuses two reservations of one address in the same subnet, or two global ones, within the configuration or within one hosts database.", "reserved_for_several.talk"},
    {kServer, "reservations-lookup-first", Boolean, NoEffect, "reservations are always looked up first: it costs nothing", "false", {"false", kShown}, kFromDatabase},
    {kServer, "early-global-reservations-lookup", Boolean, {"false", kShown}, kFromDatabase, "Applies the classes of a global reservation before the subnet is selected.", "reserved_early.talk"},

    // sockets and threads
    {Scope::Dhcp4, "interfaces-config", {Map, Scope::Interfaces4}, {"", kShown}, kPerHost, "Where and how the frontend listens for clients.", "ConfigLoad.ReadsInterfaces"},
    {kInterfaces, "interfaces", TextList, {"", kShown}, kIsPlain, "The interfaces to listen on, each as NAME, NAME/ADDRESS or *.", "ConfigLoad.ReadsInterfaces"},
    {Scope::Interfaces4, "dhcp-socket-type", {Word, "raw|udp"}, "raw", kIsPlain, "Whether raw sockets reach local clients that have no address yet, or only UDP is used.", "local_unicast.talk"},
    {Scope::Interfaces4, "outbound-interface", {Word, "same-as-inbound|use-routing"}, "same-as-inbound", kIsPlain, "Whether an answer leaves where its request arrived, or follows the routes.", "system/program/test_sockets.py"},
    {Scope::Interfaces4, "use-fallbacks", Boolean, NoEffect, "the frontend needs its UDP sockets for relays and renewals", "true"},
    {kInterfaces, "re-detect", Boolean, {"true", kShown}, kIsPlain, "Looks for interfaces again at a reload, and follows changes of their addresses.", "server/sockets/listener_test.cpp"},
    {kInterfaces, "remember-interfaces", Boolean, "false", kIsPlain, "Also serves the interfaces in the file interfaces4 or interfaces6 of the data folder, which the web page and interface-set write.", "config/remembered_interfaces_test.cpp"},
    {kInterfaces, "service-sockets-require-all", Boolean, "false", kIsPlain, "Refuses to start unless every socket opens.", "system/program/test_sockets.py"},
    {kInterfaces, "service-sockets-max-retries", Integer, "0", kIsPlain, "How often the frontend tries again to open a socket.", "system/program/test_sockets.py"},
    {kInterfaces, "service-sockets-retry-wait-time", Integer, "5000", kIsPlain, "Milliseconds between two tries to open a socket.", "system/program/test_sockets.py"},
    {kServer, "expected-servers", TextList, "", kIsPlain | kFromDatabase, "The other DHCP servers that raise no alert: their addresses in Dhcp4, and their DUIDs in Dhcp6.", "config/expected_servers_test.cpp"},
    {kServer, "multi-threading", {Map, Scope::MultiThreading}, {"", kShown}, kPerHost, "The workers that answer clients.", "ConfigLoad.ReadsThreads"},
    {Scope::MultiThreading, "enable-multi-threading", Boolean, {"true", kShown}, kIsPlain, "Allows more than one worker. A change needs a restart.", "ConfigLoad.ReadsThreads"},
    {Scope::MultiThreading, "thread-pool-size", {Integer, 0, 256}, "0", kNeedsRestart, "The number of workers. 0 means 2 with SQLite, and otherwise one for each core, from 2 to 8.", "ConfigLoad.ReadsThreads"},
    {Scope::MultiThreading, "packet-queue-size", {Integer, 0, 65535}, "1024", kNeedsRestart, "How many messages may wait for each worker in each of the three lanes (0: the default). Further ones wait in a backlog, which has 256 KiB for each of these places, up to 256 MiB.", "ConfigLoad.ReadsThreads"},
    {kServer, "dhcp-queue-control", {Map, Scope::QueueControl}, NoEffect, "the workers share a bounded queue (multi-threading/packet-queue-size)", "", {"", kShown}},
    {Scope::QueueControl, "enable-queue", Boolean, NoEffect, kByItself, "false", {"false", kShown}},
    {Scope::QueueControl, "queue-type", Text, NoEffect, kByItself, "kea-ring4|kea-ring6", {"kea-ring4|kea-ring6", kShown}},
    {Scope::QueueControl, "capacity", Integer, NoEffect, kByItself, "64", {"64", kShown}},
    {kServer, "parked-packet-limit", Integer, NoEffect, "messages that wait for a ping or a hook have limits of their own", "256", {"256", kShown}},

    // behaviour switches
    {Scope::Dhcp4, "stash-agent-options", Boolean, {"false", kShown}, kFromDatabase, "Applies a lease's stored option 82 to renewals that bypass the relay, even if no answer depends on it.", "stash_agent_options.talk"},
    {Scope::Dhcp4, "compatibility", {Map, Scope::Compatibility4}, "", kFromDatabase, "Switches for clients and relays that break the standard.", "ConfigKeywords.RefusesWhatIsNotBuiltYet"},
    {Scope::Compatibility4 | Scope::Compatibility6, "lenient-option-parsing", Boolean, NoEffect, "an option that cannot be read is left out, and the rest of the packet is read", "true", "", kFromDatabase},
    {Scope::Compatibility4, "ignore-dhcp-server-identifier", Boolean, "false", kFromDatabase, "Answers requests even if they name another server.", "ignore_server_identifier.talk"},
    {Scope::Compatibility4, "ignore-rai-link-selection", Boolean, "false", kFromDatabase, "Ignores sub-option 5 of option 82 when the subnet is selected.", "ignore_link_selection.talk"},
    {Scope::Compatibility4, "exclude-first-last-24", Boolean, "false", kFromDatabase, "Skips the addresses of pools that end in .0 or .255, unless a client asks for one or the subnet is smaller than a /24.", "exclude_first_last_24.talk"},
    {kServer, "sanity-checks", {Map, Scope::SanityChecks}, {"", kShown}, kFromDatabase, "Checks of the stored leases.", "server/database/lease_checker_test.cpp"},
    {Scope::SanityChecks, "lease-checks", {Word, "none|warn|fix|fix-del|del"}, {"warn", kShown}, kFromDatabase, "What happens to a lease whose subnet id does not fit its address. Leases are deleted only if they are kept in memory.", "server/database/lease_checker_test.cpp", "warn"},
    {Scope::SanityChecks, "extended-info-checks", {Word, "none|fix|strict|pedantic"}, NoEffect, "the database keeps leases sane by its keys", "fix", {"fix", kShown}, kFromDatabase},

    // dynamic DNS
    {kServer, "dhcp-ddns", {Map, Scope::DdnsClient}, {"", kShown}, kFromDatabase, "Whether and where DNS updates are sent.", "ConfigDdns.ReadsDhcpDdns"},
    {Scope::DdnsClient, "enable-updates", Boolean, {"false", kShown}, kFromDatabase, "Turns DNS updates on.", "ConfigDdns.ReadsDhcpDdns", "false"},
    {Scope::DdnsClient, "server-ip", Text, {"127.0.0.1", kShown}, kIsPlain, "The address of kea-dhcp-ddns.", "ConfigDdns.ReadsDhcpDdns", "127.0.0.1|::1"},
    {Scope::DdnsClient, "server-port", {Integer, 0, 65535}, {"53001", kShown}, kIsPlain, "The port of kea-dhcp-ddns.", "ConfigDdns.ReadsDhcpDdns", "53001"},
    {Scope::DdnsClient, "sender-ip", Text, {"0.0.0.0", kShown}, kIsPlain | kPerHost, "The source address of requests to kea-dhcp-ddns.", "ConfigDdns.ReadsDhcpDdns", "0.0.0.0|::"},
    {Scope::DdnsClient, "sender-port", {Integer, 0, 65535}, {"0", kShown}, kIsPlain, "The source port of requests to kea-dhcp-ddns (0: any).", "ConfigDdns.ReadsDhcpDdns", "0"},
    {Scope::DdnsClient, "max-queue-size", Integer, NoEffect, "DNS updates wait in the database, where none is dropped", "1024", {"1024", kShown}, kFromDatabase},
    {Scope::DdnsClient, "ncr-protocol", {Word, "UDP|TCP"}, {"UDP", kShown}, kFromDatabase, "The transport to kea-dhcp-ddns, for which only UDP works.", "ConfigDdns.ReadsDhcpDdns", "UDP"},
    {Scope::DdnsClient, "ncr-format", {Word, "JSON"}, {"JSON", kShown}, kFromDatabase, "The format of requests to kea-dhcp-ddns.", "ConfigDdns.ReadsDhcpDdns", "JSON"},
    {kDdnsScopes, "ddns-send-updates", Boolean, {"true", kShownGlobally}, kFromDatabase, "Updates DNS for these clients, if enable-updates is set.", "ConfigDdns.InheritsEverySetting", "true|false"},
    {kDdnsScopes | Scope::DdnsClient, "ddns-override-no-update", Boolean, {"false", kShownGlobally}, kFromDatabase, "Updates DNS even if the client asks for no update.", "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes | Scope::DdnsClient, "ddns-override-client-update", Boolean, {"false", kShownGlobally}, kFromDatabase, "Updates the forward record even if the client wants to do so itself.", "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes, "ddns-replace-client-name", {Word, "never|always|when-present|when-not-present"}, {"never", kShownGlobally}, kFromDatabase, "When a generated name replaces the client's own, if enable-updates is set and no name is reserved.", "ConfigDdns.InheritsEverySetting", "never"},
    {kDdnsScopes, "ddns-generated-prefix", Text, {"myhost", kShownGlobally}, kIsPlain | kFromDatabase, "The start of a generated name, such as myhost-192-0-2-10.", "ConfigDdns.InheritsEverySetting", "myhost"},
    {kDdnsScopes, "ddns-qualifying-suffix", Text, {"", kShownGlobally}, kIsPlain | kFromDatabase, "The domain that completes a partial name.", "hostname_qualified.talk"},
    {kDdnsScopes, "ddns-reverse-zone", Text, "", kIsPlain | kFromDatabase, "The domain that replaces in-addr.arpa or ip6.arpa in the names of PTR records.", "ConfigDdns.InheritsEverySetting"},
    {kInherited, "ddns-publish-reservations", Boolean, "false", kFromDatabase, "Puts the names of reservations into DNS even while they have no lease.", "dns/keeper_reservations_test.cpp", "false"},
    {kDdnsScopes, "ddns-update-on-renew", Boolean, {"false", kShownGlobally}, kFromDatabase, "Updates DNS when a lease is extended even if the name is unchanged, for servers that delete old records.", "ConfigDdns.InheritsEverySetting", "false"},
    {kDdnsScopes, "ddns-use-conflict-resolution", Boolean, "true", kFromDatabase, "An older form of ddns-conflict-resolution-mode, where false means no-check-with-dhcid.", "ConfigDdns.InheritsEverySetting", "true"},
    {kDdnsScopes, "ddns-conflict-resolution-mode", {Word, "check-with-dhcid|no-check-with-dhcid|check-exists-with-dhcid|no-check-without-dhcid"}, {"check-with-dhcid", kShownGlobally}, kFromDatabase, "Whose existing records an update may replace.", "ConfigDdns.InheritsEverySetting", "check-with-dhcid"},
    {kDdnsScopes, "ddns-ttl", Integer, "", kFromDatabase, "A fixed TTL for DNS records, in seconds.", "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-percent", Real, "", kFromDatabase, "The TTL as a fraction of the lease's lifetime, by default a third.", "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-min", Integer, "600", kFromDatabase, "The shortest computed TTL, in seconds.", "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "ddns-ttl-max", Integer, "", kFromDatabase, "The longest computed TTL, in seconds. Short leases still get ddns-ttl-min, even if that is longer.", "ConfigDdns.InheritsEverySetting"},
    {kDdnsScopes, "hostname-char-set", Text, {"[^A-Za-z0-9.-]", kShownGlobally}, kIsPlain | kFromDatabase, "A regular expression for the characters to replace in a client's name.", "hostname_cleaned.talk", "[^A-Za-z0-9.-]"},
    {kDdnsScopes, "hostname-char-replacement", Text, {"", kShownGlobally}, kIsPlain | kFromDatabase, "The text that replaces each character that hostname-char-set matches.", "hostname_cleaned.talk"},
    {Scope::PdPool, "ddns-send-updates", Boolean, NoEffect, kNoRecords, "true|false"},
    {Scope::PdPool, "ddns-override-no-update", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-override-client-update", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-replace-client-name", {Word, "never|always|when-present|when-not-present"}, NoEffect, kNoRecords, "never"},
    {Scope::PdPool, "ddns-generated-prefix", Text, NoEffect, kNoRecords, "myhost"},
    {Scope::PdPool, "ddns-qualifying-suffix", Text, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-reverse-zone", Text, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-update-on-renew", Boolean, NoEffect, kNoRecords, "false"},
    {Scope::PdPool, "ddns-use-conflict-resolution", Boolean, NoEffect, kNoRecords, "true"},
    {Scope::PdPool, "ddns-conflict-resolution-mode", {Word, "check-with-dhcid|no-check-with-dhcid|check-exists-with-dhcid|no-check-without-dhcid"}, NoEffect, kNoRecords, "check-with-dhcid"},
    {Scope::PdPool, "ddns-ttl", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-percent", Real, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-min", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "ddns-ttl-max", Integer, NoEffect, kNoRecords},
    {Scope::PdPool, "hostname-char-set", Text, NoEffect, kNoRecords, "[^A-Za-z0-9.-]"},
    {Scope::PdPool, "hostname-char-replacement", Text, NoEffect, kNoRecords},
    // before Kea 1.6 these stood in dhcp-ddns
    {Scope::DdnsClient, "replace-client-name", {Word, "never|always|when-present|when-not-present"}, "never", kFromDatabase, "An older form of ddns-replace-client-name.", "ConfigDdns.ReadsTheOldSpellings", "never"},
    {Scope::DdnsClient, "override-no-update", Boolean, "false", kFromDatabase, "An older form of ddns-override-no-update.", "ConfigDdns.ReadsTheOldSpellings", "false"},
    {Scope::DdnsClient, "override-client-update", Boolean, "false", kFromDatabase, "An older form of ddns-override-client-update.", "ConfigDdns.ReadsTheOldSpellings", "false"},
    {Scope::DdnsClient, "generated-prefix", Text, "myhost", kIsPlain | kFromDatabase, "An older form of ddns-generated-prefix.", "ConfigDdns.ReadsTheOldSpellings", "myhost"},
    {Scope::DdnsClient, "qualifying-suffix", Text, "", kIsPlain | kFromDatabase, "An older form of ddns-qualifying-suffix.", "ConfigHostnames.OldKeywordsStandInDhcpDdns"},
    {Scope::DdnsClient, "hostname-char-set", Text, "", kIsPlain | kFromDatabase, "An older place for the global hostname-char-set.", "ConfigHostnames.OldKeywordsStandInDhcpDdns"},
    {Scope::DdnsClient, "hostname-char-replacement", Text, "", kIsPlain | kFromDatabase, "An older place for the global hostname-char-replacement.", "ConfigHostnames.OldKeywordsStandInDhcpDdns"},

    // this server, its statistics and its configuration's source
    {kServer, "server-tag", Text, {"", kShown}, kIsPlain | kPerHost, "Selects the objects of the configuration database that apply to this frontend.", "ConfigControlDatabase.ReadsATagForEachFamily"},
    {kServer, "config-control", {Map, Scope::ConfigControl}, "", kIsPlain, "Takes the configuration from a database. Adding or removing it needs a restart.", "ConfigControlDatabase.ReadsOneDatabase"},
    {Scope::ConfigControl, "config-databases", {MapList, Scope::OtherDatabase}, "", kNeedsRestart, "The database that has the configuration.", "ConfigControlDatabase.ReadsOneDatabase"},
    {Scope::ConfigControl, "use-lease-database", Boolean, "false", kNeedsRestart, "Takes the configuration from the lease database.", "ConfigControlDatabase.CanBeTheLeaseDatabase"},
    {Scope::ConfigControl, "config-fetch-wait-time", {Integer, 0, 65535}, "1", kIsPlain, "Seconds between two looks for a new revision (0: no polling).", "ConfigControlDatabase.ReadsOneDatabase"},
    {kServer, "statistic-default-sample-count", Integer, NoEffect, kOneSample, "20", {"20", kShown}},
    {kServer, "statistic-default-sample-age", Integer, NoEffect, kOneSample, "0", {"0", kShown}},
    {kServer, "control-sockets", {MapList, Scope::ControlSocket}, "", kPerHost, "The sockets that take commands.", "ConfigControl.ReadsEveryKindOfSocket"},
    {kServer, "control-socket", {Map, Scope::ControlSocket}, "", kPerHost, "An older form of control-sockets, for one socket.", "ConfigControl.TakesTheOldKeyword"},
    {kServer, "hooks-libraries", {MapList, Scope::Hook}, {"", kShown}, kIsPlain, "Kea's hook libraries, whose built-in equivalents are turned on.", "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {Scope::Hook, "library", Text, "", kIsPlain, "The library's file name, which selects a feature and is never opened.", "ConfigHooks.AcceptsLibrariesThatKeaShips"},
    {kServer | Scope::ControlAgent, "loggers", {MapList, Scope::Logger}, {"", kShown}, kPerHost, "What is logged, and where. It has no effect in Control-agent, or in Dhcp6 if the file also has Dhcp4.", "ConfigLoad.ReadsLoggers"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows4() { return kKeywords4; }

}  // namespace leasehold
