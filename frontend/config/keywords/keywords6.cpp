// tidy: table
// The keywords that Dhcp6 has and Dhcp4 has not, and those whose maps differ. The others stand with
// those of Dhcp4.
#include "config/keywords/keyword_rows.h"

namespace leasehold {
namespace {

using enum ValueType;
using enum KeywordStatus;

constexpr Scopes kNetwork6 = Scope::SharedNetwork6 | Scope::Subnet6;
constexpr Scopes kInherited6 = kNetwork6 | Scope::Dhcp6;
constexpr Scopes kTimes6 = kInherited6 | Scope::ClientClass6;

// clang-format off
constexpr Keyword kKeywords6[] = {
    {Scope::Dhcp6 | Scope::SharedNetwork6, "subnet6", {MapList, Scope::Subnet6}, {"", kShown}, kIsPlain, "The IPv6 subnets.", "ConfigDhcp6.LoadsAPlainKeaConfiguration"},
    {Scope::Dhcp6, "shared-networks", {MapList, Scope::SharedNetwork6}, {"", kShown}, kIsPlain, "Groups of subnets that are on one link.", "ConfigDhcp6.InheritsEverySettingOnItsWayToTheSubnet"},
    {kNetwork6, "interface-id", Text, "", kIsPlain, "The Interface-Id by which a relay selects this network.", "ConfigDhcp6.ReadsWhereASubnetIs"},
    {Scope::Subnet6, "pools", {MapList, Scope::Pool6}, {"", kShown}, kIsPlain, "The ranges from which clients get addresses.", "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::Subnet6, "pd-pools", {MapList, Scope::PdPool}, {"", kShown}, kIsPlain, "The ranges from which routers get prefixes.", "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::PdPool, "prefix", Text, "", kIsPlain, "The first address of the prefix pool.", "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::PdPool, "prefix-len", {Integer, 1, 128}, "", kIsPlain, "The length of the pool's prefix, in bits.", "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::PdPool, "delegated-len", {Integer, 1, 128}, "", kIsPlain, "The length of each delegated prefix, in bits.", "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::PdPool, "excluded-prefix", Text, "", kIsPlain, "The part of a delegated prefix that the router must not assign downstream (RFC 6603).", "ConfigPools6.ReadsWhatRoutersLeaveOut"},
    {Scope::PdPool, "excluded-prefix-len", {Integer, 0, 128}, "", kIsPlain, "The length of excluded-prefix, in bits.", "ConfigPools6.ReadsWhatRoutersLeaveOut"},

    {kTimes6, "preferred-lifetime", Integer, "", kFromDatabase, "Seconds that an address is preferred, at most its valid lifetime. The default is 5/8 of the subnet's valid-lifetime, not a class's, or 7200 in a class that sets a minimum or maximum.", "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kTimes6, "min-preferred-lifetime", Integer, "", kFromDatabase, "The fewest preferred seconds that a client may ask for, by default preferred-lifetime.", "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kTimes6, "max-preferred-lifetime", Integer, "", kFromDatabase, "The most preferred seconds that a client may ask for, by default preferred-lifetime.", "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kInherited6, "pd-allocator", {Word, "iterative|random|flq|shared-flq"}, NoEffect, "prefixes are chosen by hashing the client; 'allocation-order: ascending' fills pools in order", "iterative", {"iterative", kShownGlobally}, kFromDatabase},

    {Scope::Dhcp6, "client-classes", {MapList, Scope::ClientClass6}, {"", kShown}, kIsPlain, "The classes of clients, in the order of their evaluation.", "ConfigDhcp6.ReadsClassesThatTestDhcpv6"},
    {Scope::Dhcp6 | Scope::Subnet6, "reservations", {MapList, Scope::Reservation6}, {"", kShown}, kIsPlain, "Addresses, prefixes, names and options for particular clients.", "ConfigReservations6.ReadsWhatIsKeptForAHost"},
    {Scope::Reservation6, "ip-addresses", TextList, {"", kShown}, kIsPlain, "The reserved addresses.", "ConfigReservations6.ReadsWhatIsKeptForAHost"},
    {Scope::Reservation6, "prefixes", TextList, {"", kShown}, kIsPlain, "The reserved prefixes.", "ConfigReservations6.ReadsWhatIsKeptForAHost"},
    {Scope::Reservation6, "excluded-prefixes", TextList, "", kIsPlain, "For each reserved prefix, the part that the router must not assign downstream.", "ConfigReservations6.ReadsWhatIsKeptForAHost"},

    {Scope::Dhcp6, "interfaces-config", {Map, Scope::Interfaces6}, {"", kShown}, kPerHost, "Where and how the frontend listens for clients.", "ConfigDhcp6.ReadsInterfaces"},
    {Scope::Dhcp6, "compatibility", {Map, Scope::Compatibility6}, "", kFromDatabase, "Switches for clients and relays that break the standard.", "ConfigDhcp6.RefusesKeywordsOfDhcp4"},
    {Scope::Dhcp6, "relay-supplied-options", TextList, {"65", kShown}, kIsPlain | kFromDatabase, "The options that relays may supply for clients (RFC 6422).", "ConfigOptions6.ReadsWhatRelaysMaySupply"},
    {Scope::Dhcp6, "mac-sources", TextList, {"any", kShown}, kIsPlain | kFromDatabase, "Where the frontend looks for a client's hardware address, in order.", "talks/v6/hardware_address_by_one_source.talk"},
    {Scope::Dhcp6, "allow-address-registration", Boolean, "true", kFromDatabase, "Lets clients register addresses that they chose themselves (RFC 9686).", "talks/v6/registration_off.talk", "true"},
    {Scope::Dhcp6, "data-directory", Text, NoEffect, "what Kea kept there is in the database", "", "", kPerHost},
    {Scope::Dhcp6, "server-id", {Map, Scope::ServerId}, {"", kShown}, kFromDatabase | kPerHost, "The server's DUID. Without an identifier, it is the one in the cluster's database.", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "type", {Word, "LLT|LL|EN|UUID"}, {"LLT", kShown}, kFromDatabase, "The kind of DUID, which a server-id must name.", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "htype", {Integer, 0, 65535}, {"0", kShown}, kFromDatabase, "The hardware type of an LLT or LL (0: Ethernet).", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "identifier", Text, {"", kShown}, kIsPlain | kFromDatabase, "The DUID's identifier, in hexadecimal.", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "time", Integer, {"0", kShown}, kFromDatabase, "The time of an LLT, in seconds since 2000 (0: the DUID in the cluster's database is used instead).", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "enterprise-id", Integer, {"0", kShown}, kFromDatabase, "The enterprise number of an EN (0: 2495, as in Kea).", "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "persist", Boolean, {"true", kShown}, kFromDatabase, "Changes nothing: the database always keeps the cluster's DUID.", "ConfigDhcp6.ReadsTheServersId"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows6() { return kKeywords6; }

}  // namespace leasehold
