// tidy: table
// The parameters of the library radius.
#include "config/keywords/keyword_rows.h"

namespace leasehold {
namespace {

using enum ValueType;
using enum KeywordStatus;

constexpr Scopes kRadiusService = Scope::RadiusAccess | Scope::RadiusAccounting;
constexpr auto kOnlyForTls = "as in Kea, RADIUS over UDP does not use it";
constexpr auto kOfRadius = "config/radius/radius_library_test.cpp";

// clang-format off
constexpr Keyword kRadiusKeywords[] = {
    {Scope::RadiusParameters, "access", {Map, Scope::RadiusAccess}, "", kIsPlain, "Asks RADIUS servers whether and how to serve each client.", kOfRadius},
    {Scope::RadiusParameters, "accounting", {Map, Scope::RadiusAccounting}, "", kIsPlain, "Tells RADIUS servers when each lease begins, is renewed and ends.", kOfRadius},
    {Scope::RadiusParameters | Scope::RadiusSubnet, "enabled", Boolean, "true", kIsPlain, "Uses RADIUS. A subnet or shared network overrides this under radius in its user-context.", kOfRadius},
    {Scope::RadiusParameters, "bindaddr", Text, "*", kIsPlain | kPerHost, "The address from which requests are sent to RADIUS; with *, the routes choose it.", kOfRadius},
    {Scope::RadiusParameters, "canonical-mac-address", Boolean, "false", kIsPlain, "Writes hardware addresses for RADIUS with hyphens instead of colons.", kOfRadius},
    {Scope::RadiusParameters, "client-id-pop0", Boolean, "false", kIsPlain, "Leaves out of the User-Name the zeros that flex_id puts before a client identifier or DUID.", kOfRadius},
    {Scope::RadiusParameters, "client-id-printable", Boolean, "false", kIsPlain, "Sends an identifier of printable ASCII as that text, and not in hexadecimal.", kOfRadius},
    {Scope::RadiusParameters, "extract-duid", Boolean, "true", kIsPlain, "Takes only the DUID of a client identifier in the form of RFC 4361 as the User-Name.", kOfRadius},
    {Scope::RadiusParameters, "identifier-type4", {Word, "client-id|hw-address|duid|circuit-id|flex-id"}, "client-id", kIsPlain, "The User-Name of a DHCPv4 client's Access-Request. A client that lacks it is not served.", kOfRadius},
    {Scope::RadiusParameters, "identifier-type6", {Word, "duid|hw-address|flex-id"}, "duid", kIsPlain, "The same for DHCPv6.", kOfRadius},
    {Scope::RadiusParameters, "dictionary", Text, "", {kReadsFile, "radius"}, "A file in Kea's format that names further RADIUS attributes and values.", kOfRadius},
    {Scope::RadiusParameters, "timeout", {Integer, 1, 300}, "10", kIsPlain, "Seconds to wait for a RADIUS server before the next try. It doubles for each further repeat, up to 16.", kOfRadius},
    {Scope::RadiusParameters, "retries", {Integer, 0, 100}, "3", kIsPlain, "How often a request is repeated at each RADIUS server.", kOfRadius},
    {Scope::RadiusParameters, "deadtime", Integer, "30", kIsPlain, "Seconds for which a RADIUS server that has stopped answering is tried last (0: never).", kOfRadius},
    {Scope::RadiusParameters, "reselect-subnet-address", Boolean, "false", kIsPlain, "Serves a client from the subnet of its framed address, on whichever link it is.", kOfRadius},
    {Scope::RadiusParameters, "reselect-subnet-pool", Boolean, "false", kIsPlain, "Serves a client from the first subnet of its link that has a pool for its Framed-Pool.", kOfRadius},
    {Scope::RadiusParameters, "nas-ports", {MapList, Scope::RadiusPort}, "", kIsPlain, "The values to send as NAS-Port, instead of the subnets' ids.", kOfRadius},
    {Scope::RadiusParameters, "use-message-authenticator", Boolean, "true", kIsPlain, "The default of require-message-authenticator. An Access-Request always has one.", kOfRadius},
    {Scope::RadiusParameters, "protocol", {Word, "UDP|TLS"}, "UDP", kIsPlain, "The transport to the RADIUS servers, for which only UDP works.", kOfRadius, "UDP"},
    {Scope::RadiusParameters, "tls", Map, NotYet, "RADIUS over TLS, which a proxy such as radsecproxy can provide"},
    {Scope::RadiusParameters, "realm", Text, NoEffect, "Kea does not send it either"},
    {Scope::RadiusParameters, "session-history", Text, NoEffect, "each lease keeps its accounting session in the database"},
    {Scope::RadiusParameters, "thread-pool-size", Integer, NoEffect, "one thread serves all requests of a service", "0"},
    {Scope::RadiusPort, "port", Integer, "", kIsPlain, "The NAS-Port. In an entry that names no subnets, it is for all others.", kOfRadius},
    {Scope::RadiusPort, "subnet-id", Integer, "", kIsPlain, "The id of the subnet that has this NAS-Port.", kOfRadius},
    {Scope::RadiusPort, "subnet-prefix", Text, "", kIsPlain, "The prefix of the subnet that has this NAS-Port.", kOfRadius},
    {Scope::RadiusPort, "shared-network-name", Text, "", kIsPlain, "The shared network whose subnets have this NAS-Port.", kOfRadius},
    {kRadiusService, "servers", {MapList, Scope::RadiusServer}, "", kIsPlain, "The RADIUS servers, in the order in which they are tried.", kOfRadius},
    {kRadiusService, "attributes", {MapList, Scope::RadiusAttribute}, "", kIsPlain, "Further attributes for each request.", kOfRadius},
    {kRadiusService, "enabled", Boolean, "true", kIsPlain, "Uses this RADIUS service.", kOfRadius},
    {kRadiusService, "idle-timer-interval", Integer, NoEffect, "the frontend sends no Status-Server, because real requests find out which servers work", "0"},
    {Scope::RadiusAccess, "require-message-authenticator", Boolean, "true", kIsPlain, "Ignores answers without a Message-Authenticator, which can be forged on their way.", kOfRadius},
    {Scope::RadiusAccess, "max-pending-requests", Integer, "0", kIsPlain, "The most clients that wait for RADIUS (0: as many as there is room for). Further messages are dropped.", kOfRadius},
    {Scope::RadiusAccess, "on-failure", {Word, "continue|drop"}, "drop", kIsPlain, "What happens to a message about which RADIUS gives no answer.", kOfRadius},
    {Scope::RadiusAccess, "cache-time", Integer, "3600", kIsPlain, "Seconds for which an Access-Accept is reused, but at most its Session-Timeout.", kOfRadius},
    {Scope::RadiusAccess, "reject-cache-time", Integer, "60", kIsPlain, "Seconds for which an Access-Reject is reused.", kOfRadius},
    {Scope::RadiusAccess, "stale-time", Integer, "3600", kIsPlain, "Seconds for which an expired answer is still used while RADIUS fails.", kOfRadius},
    {Scope::RadiusAccess, "cache-size", {Integer, 0, 4095}, "32", kIsPlain, "MiB for cached answers, which take about 1 KiB each.", kOfRadius},
    {Scope::RadiusAccounting, "peer-updates", Boolean, NoEffect, "one frontend reports each change for the whole cluster", "true|false"},
    {Scope::RadiusAccounting, "max-backlog", {Integer, 1, 4294967295}, "1000000", kIsPlain, "The most records that may wait. Beyond that, the oldest are dropped.", kOfRadius},
    {Scope::RadiusAccounting, "max-age", {Integer, 1, 4294967295}, "86400", kIsPlain, "Seconds that a record may wait before it is dropped.", kOfRadius},
    {Scope::RadiusServer, "name", Text, "", kIsPlain, "The RADIUS server's address or name.", kOfRadius},
    {Scope::RadiusServer, "port", {Integer, 1, 65535}, "", kIsPlain, "The server's port, by default 1812 for access and 1813 for accounting.", kOfRadius},
    {Scope::RadiusServer, "secret", Text, "", kIsSecret, "The secret that the frontends share with the RADIUS server.", kOfRadius},
    {Scope::RadiusServer, "secret-file", Text, "", {kReadsFile, "radius", "name|port"}, "A file whose first line is that secret.", kOfRadius},
    {Scope::RadiusServer, "trust-anchor", Text, NoEffect, kOnlyForTls, "", "", kReadsFile},
    {Scope::RadiusServer, "cert-file", Text, NoEffect, kOnlyForTls, "", "", kReadsFile},
    {Scope::RadiusServer, "key-file", Text, NoEffect, kOnlyForTls, "", "", kReadsFile},
    {Scope::RadiusAttribute, "name", Text, "", kIsPlain, "The attribute's name, which can replace its type.", kOfRadius},
    {Scope::RadiusAttribute, "type", {Integer, 1, 255}, "", kIsPlain, "The attribute's number, which can replace its name.", kOfRadius},
    {Scope::RadiusAttribute, "vendor", Text, "", kIsPlain, "The enterprise number of a vendor's attribute, or the vendor's name in the dictionary.", kOfRadius},
    {Scope::RadiusAttribute, "data", Text, "", kIsPlain, "The attribute's value, as text.", kOfRadius},
    {Scope::RadiusAttribute, "raw", Text, "", kIsPlain, "The attribute's value, in hexadecimal.", kOfRadius},
    {Scope::RadiusAttribute, "expr", Text, "", kIsExpression, "An expression for the bytes of the value, only in access. An empty result leaves the attribute out.", kOfRadius},
};
// clang-format on

}  // namespace

std::span<const Keyword> keyword_rows_radius() { return kRadiusKeywords; }

}  // namespace leasehold
