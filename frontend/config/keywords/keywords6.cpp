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
    {Scope::Dhcp6 | Scope::SharedNetwork6, "subnet6", MapList, Built, "ConfigDhcp6.LoadsAPlainKeaConfiguration", "", Scope::Subnet6},
    {Scope::Dhcp6, "shared-networks", MapList, Built, "ConfigDhcp6.InheritsEverySettingOnItsWayToTheSubnet", "", Scope::SharedNetwork6},
    {kNetwork6, "interface-id", Text, Built, "ConfigDhcp6.ReadsWhereASubnetIs"},
    {Scope::Subnet6, "pools", MapList, Built, "ConfigPools6.ReadsAddressesAndPrefixes", "", Scope::Pool6},
    {Scope::Subnet6, "pd-pools", MapList, Built, "ConfigPools6.ReadsAddressesAndPrefixes", "", Scope::PdPool},
    {Scope::PdPool, "prefix", Text, Built, "ConfigPools6.ReadsAddressesAndPrefixes"},
    {Scope::PdPool, "prefix-len", Integer, Built, "ConfigPools6.ReadsAddressesAndPrefixes", "", Scope::Free, 1, 128},
    {Scope::PdPool, "delegated-len", Integer, Built, "ConfigPools6.ReadsAddressesAndPrefixes", "", Scope::Free, 1, 128},
    {Scope::PdPool, "excluded-prefix", Text, Built, "ConfigPools6.ReadsWhatRoutersLeaveOut"},
    {Scope::PdPool, "excluded-prefix-len", Integer, Built, "ConfigPools6.ReadsWhatRoutersLeaveOut", "", Scope::Free, 0, 128},

    {kTimes6, "preferred-lifetime", Integer, Built, "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kTimes6, "min-preferred-lifetime", Integer, Built, "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kTimes6, "max-preferred-lifetime", Integer, Built, "ConfigDhcp6.ReadsPreferredLifetimes"},
    {kInherited6, "pd-allocator", Word, NoEffect, "prefixes are chosen by hashing the client; 'allocation-order: ascending' fills pools in order", "iterative", Scope::Free, 0, 0, "iterative|random|flq|shared-flq"},

    {Scope::Dhcp6, "client-classes", MapList, Built, "ConfigDhcp6.ReadsClassesThatTestDhcpv6", "", Scope::ClientClass6},
    {Scope::Dhcp6 | Scope::Subnet6, "reservations", MapList, Built, "ConfigReservations6.ReadsWhatIsKeptForAHost", "", Scope::Reservation6},
    {Scope::Reservation6, "ip-addresses", TextList, Built, "ConfigReservations6.ReadsWhatIsKeptForAHost"},
    {Scope::Reservation6, "prefixes", TextList, Built, "ConfigReservations6.ReadsWhatIsKeptForAHost"},
    {Scope::Reservation6, "excluded-prefixes", TextList, Built, "ConfigReservations6.ReadsWhatIsKeptForAHost"},

    {Scope::Dhcp6, "interfaces-config", Map, Built, "ConfigDhcp6.ReadsInterfaces", "", Scope::Interfaces6},
    {Scope::Dhcp6, "compatibility", Map, Built, "ConfigDhcp6.RefusesKeywordsOfDhcp4", "", Scope::Compatibility6},
    {Scope::Dhcp6, "relay-supplied-options", TextList, Built, "ConfigOptions6.ReadsWhatRelaysMaySupply"},
    {Scope::Dhcp6, "mac-sources", TextList, Built, "talks/v6/hardware_address_by_one_source.talk"},
    {Scope::Dhcp6, "allow-address-registration", Boolean, Built, "talks/v6/registration_off.talk", "true"},
    {Scope::Dhcp6, "data-directory", Text, NoEffect, "what Kea kept there is in the database"},
    {Scope::Dhcp6, "server-id", Map, Built, "ConfigDhcp6.ReadsTheServersId", "", Scope::ServerId},
    {Scope::ServerId, "type", Word, Built, "ConfigDhcp6.ReadsTheServersId", "", Scope::Free, 0, 0, "LLT|LL|EN|UUID"},
    {Scope::ServerId, "htype", Integer, Built, "ConfigDhcp6.ReadsTheServersId", "", Scope::Free, 0, 65535},
    {Scope::ServerId, "identifier", Text, Built, "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "time", Integer, Built, "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "enterprise-id", Integer, Built, "ConfigDhcp6.ReadsTheServersId"},
    {Scope::ServerId, "persist", Boolean, Built, "ConfigDhcp6.ReadsTheServersId"},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows6() { return kKeywords6; }

}  // namespace leasehold
