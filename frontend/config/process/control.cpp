// Reads the control sockets and their users: control-sockets, control-socket and Control-agent.
#include <algorithm>
#include <array>
#include <optional>

#include "base/loopback.h"
#include "base/signs.h"
#include "base/text.h"
#include "config/document/secret_text.h"
#include "config/document/value.h"
#include "config/process/sign_on.h"
#include "config/readers.h"
#include "domain/settings/control_settings.h"

namespace leasehold {
namespace {

using Type = ControlSocketConfig::Type;

/// Reads a password or user name from the first line of a file in `directory`. Reports an error and
/// returns nullopt if there is none.
std::optional<std::string> from_file(const Section& client, std::string_view key,
                                     const std::string& directory, const ReadFile& read_file) {
    const auto refuse = [&](const std::string& why) {
        client.error(key, why);
        return std::nullopt;
    };
    const std::string name = client.text(key).value_or("");
    if (name.empty()) return refuse("expected the name of a file");
    const bool beside = !directory.empty() && !name.starts_with('/');
    const std::string path = beside ? directory + "/" + name : name;
    const auto secret = read_secret(path, read_file);
    if (!secret) return refuse(secret.error().message);
    const std::string_view text = trimmed(secret->text);
    const std::string& doubt = secret->doubt;
    if (text.empty()) return refuse(doubt.empty() ? path + ": the file is empty" : doubt);
    if (!doubt.empty()) client.note(key, doubt);
    if (text.size() != secret->text.size()) {
        client.note(key, path + ": the blanks around the text do not count");
    }
    return std::string(text);
}

/// Whether the password begins like a hash from htpasswd or crypt.
bool is_hash(std::string_view password) {
    constexpr std::string_view kBegin[] = {"$apr1$", "$1$", "$2a$", "$2b$",  "$2y$",
                                           "$5$",    "$6$", "$y$",  "{SHA}", "{SSHA}"};
    return std::ranges::any_of(kBegin, [&](auto begin) { return password.starts_with(begin); });
}

/// Recognizes an unexpanded template variable, such as "${PASSWORD}" or "{{ password }}".
bool is_placeholder(std::string_view password) {
    return (password.starts_with("${") && password.ends_with('}')) ||
           (password.starts_with("$(") && password.ends_with(')')) ||
           (password.starts_with("{{") && password.ends_with("}}"));
}

/// Reports a password that is empty or probably not the intended one. `key` is its keyword. An
/// inline password only gets a note, because configurations that worked before must still load.
void check_password(const Section& client, std::string_view key, const ControlClient& read) {
    const std::string_view password = read.password;
    if (client.has(key) && !client.text(key)) return;  // a type error, already reported
    if (password.empty() && key.ends_with("file")) {
        client.error(key, "is empty, which would let in whoever knows the user's name: set one");
    } else if (password.empty()) {
        client.note(
            "", "has no password: whoever knows the name '" + read.user + "' may send commands");
    } else if (is_hash(password)) {
        client.note(key,
                    "looks like a hash of htpasswd, and is compared as it is: give the "
                    "password itself");
    } else if (is_placeholder(password)) {
        client.note(key,
                    "is a placeholder that nothing has filled in, and counts as it is: give "
                    "the password itself");
    } else if (const std::string sign = hidden_sign(password); !sign.empty()) {
        client.note(key, "has " + sign);
    }
}

/// The keywords for a client's user and password.
struct ClientKeys {
    std::string_view user = "user", user_file = "user-file";
    std::string_view password = "password", password_file = "password-file";
};

/// Returns `otherwise` if the section names no known role.
Role read_role(const Section& section, Role otherwise) {
    const std::string name = section.text("role").value_or("");
    const auto found = std::ranges::find_if(
        kRoleNames, [&](std::string_view known) { return equal_ignoring_case(name, known); });
    if (found == std::end(kRoleNames)) return otherwise;
    return static_cast<Role>(found - std::begin(kRoleNames));
}

/// Reads an entry of Kea's `clients`. A password-file without a user holds "user:password".
ControlClient read_client(const Section& section, const std::string& directory,
                          const ReadFile& read_file, const ClientKeys& keys = {}) {
    ControlClient client{section.text(keys.user).value_or(""),
                         section.text(keys.password).value_or("")};
    if (section.has(keys.user) && section.has(keys.user_file)) {
        section.error(keys.user_file, "the user is already named by 'user': keep one");
    } else if (section.has(keys.user_file)) {
        const auto user = from_file(section, keys.user_file, directory, read_file);
        if (!user) return client;
        client.user = *user;
    }
    if (section.has(keys.password) && section.has(keys.password_file)) {
        section.error(keys.password_file, "the password is already given by 'password': keep one");
    } else if (section.has(keys.password_file)) {
        const auto password = from_file(section, keys.password_file, directory, read_file);
        if (!password) return client;
        client.password = *password;
        const std::size_t colon = client.password.find(':');
        if (client.user.empty() && colon != std::string::npos) {
            client = {client.password.substr(0, colon), client.password.substr(colon + 1)};
        } else if (!section.has(keys.user) && !section.has(keys.user_file)) {
            section.error(keys.password_file, "expected 'user:password' in the file, since no '" +
                                                  std::string(keys.user) + "' stands beside it");
            return client;
        }
    }
    // RFC 7617 §2: the user name ends at the first colon.
    if (client.user.empty() || client.user.find(':') != std::string::npos) {
        section.error(section.has(keys.user) ? keys.user : "",
                      "expected a user's name, which is not empty and has no ':'");
        return client;
    }
    check_password(section, section.has(keys.password_file) ? keys.password_file : keys.password,
                   client);
    return client;
}

/// RFC 9110 §5.5: a header's value may contain any octet except control characters.
bool fits_header(std::string_view value) {
    return std::ranges::none_of(value, [](char c) { return (c >= 0 && c < ' ') || c == 0x7f; });
}

void read_trusted_proxies(const Section& authentication, ControlSocketConfig& config) {
    for (const Section::Item& item : authentication.texts("trusted-proxies")) {
        const auto address = Ip::from_text(item.text);
        const std::string_view length = !address ? "" : address->is_v4() ? "/32" : "/128";
        if (lower_case(item.text).starts_with("::ffff:")) {
            authentication.error("trusted-proxies", "write an IPv4 address without '::ffff:'");
        } else if (const auto prefix = Prefix::from_text(item.text + std::string(length))) {
            config.trusted_proxies.push_back(*prefix);
        } else {
            authentication.error("trusted-proxies",
                                 "expected an address, or a prefix such as "
                                 "192.0.2.0/24, got '" +
                                     item.text + "'");
        }
    }
}

void read_authentication(const Section& socket, const ReadFile& read_file,
                         ControlSocketConfig& config) {
    const auto section = socket.map("authentication");
    if (!section) return;
    config.realm = section->text("realm").value_or("");
    if (!fits_header(config.realm)) {
        section->error("realm", "expected a text without control characters");
    }
    const std::string directory = section->text("directory").value_or("");
    for (const Section& client : section->list("clients")) {
        config.clients.push_back(read_client(client, directory, read_file));
        const Role own = read_role(client, config.role);
        if (own > config.role) {
            client.note("role", "counts as '" + std::string(name_of(config.role)) +
                                    "', the role of its socket: the lower role applies");
        }
        config.clients.back().role = std::min(own, config.role);
    }
    config.accounts = section->boolean("accounts").value_or(false);
    if (const auto sign_on = section->map("openid-connect"))
        config.sign_on = read_sign_on(*sign_on, read_file);
    if (const auto time = section->integer("session-lifetime"))
        config.session_lifetime = seconds(*time);
    if (const auto time = section->integer("session-idle-time"))
        config.session_idle_time = seconds(*time);
    read_trusted_proxies(*section, config);
    // Kea would admit everybody, which the author of an "authentication" section cannot intend.
    if (!config.has_users()) {
        section->error(
            "clients",
            "names nobody, which would let everybody in: name a client, set 'accounts', or remove "
            "'authentication'");
    }
}

void read_headers(const Section& socket, ControlSocketConfig& config) {
    const auto is_token = [](std::string_view name) {  // RFC 9110 §5.6.2
        return !name.empty() && std::ranges::all_of(name, [](char c) {
            return c > ' ' && c < 0x7f &&
                   std::string_view("\"(),/:;<=>?@[\\]{}").find(c) == std::string_view::npos;
        });
    };
    for (const Section& header : socket.list("http-headers")) {
        const std::string name = header.text("name").value_or("");
        const std::string value = header.text("value").value_or("");
        if (!is_token(name)) header.error("name", "expected the name of an HTTP header");
        if (!fits_header(value)) {
            header.error("value", "expected a text without control characters");
        }
        config.headers.emplace_back(name, value);
    }
}

void read_tls(const Section& socket, ControlSocketConfig& config) {
    config.trust_anchor = socket.text("trust-anchor").value_or("");
    config.cert_file = socket.text("cert-file").value_or("");
    config.key_file = socket.text("key-file").value_or("");
    config.cert_required = socket.boolean("cert-required").value_or(true);
    const bool any =
        !config.trust_anchor.empty() || !config.cert_file.empty() || !config.key_file.empty();
    const bool all =
        !config.trust_anchor.empty() && !config.cert_file.empty() && !config.key_file.empty();
    if (config.type == Type::Https && !all) {
        socket.error("", "https needs 'trust-anchor', 'cert-file' and 'key-file'");
    } else if (config.type == Type::Http && any) {
        // Kea then uses TLS regardless of the type, so never fall back to plain text.
        if (!all) {
            socket.error("", "TLS needs 'trust-anchor', 'cert-file' and 'key-file', all of them");
        }
        config.type = Type::Https;
    }
}

void read_http(const Section& socket, std::string_view address_key, std::string_view port_key,
               const ReadFile& read_file, ControlSocketConfig& config) {
    if (const std::string text = socket.text(address_key).value_or(""); !text.empty()) {
        if (const auto address = Ip::from_text(text)) {
            config.address = *address;
        } else {
            socket.error(address_key, address.error().message);
        }
    }
    config.port = static_cast<std::uint16_t>(socket.integer(port_key).value_or(config.port));
    read_headers(socket, config);
    read_tls(socket, config);
    read_authentication(socket, read_file, config);
}

void read_unix(const Section& socket, ControlSocketConfig& config) {
    config.path = socket.text("socket-name").value_or("");
    if (config.path.empty()) socket.error("", "a unix socket needs 'socket-name'");
    if (config.path.size() > kSocketPathMax) {
        socket.error("socket-name",
                     "expected at most 107 octets, got " + std::to_string(config.path.size()));
    }
    for (const std::string_view key :
         {"socket-address", "socket-port", "trust-anchor", "cert-file", "key-file", "cert-required",
          "http-headers", "authentication"}) {
        if (socket.has(key)) {
            socket.error(key,
                         "is for http and https: who may use a unix socket is said by the "
                         "modes of its folder");
        }
    }
}

/// Does any section of the file name Kea's library rbac? All sections share the control sockets.
bool has_rbac(const Section& file) {
    const auto is_rbac = [](const Section& hook) {
        return hook.text("library").value_or("").ends_with("_rbac.so");
    };
    constexpr std::string_view kSections[] = {"Dhcp4", "Dhcp6", "Control-agent"};
    return std::ranges::any_of(kSections, [&](std::string_view name) {
        const auto section = file.map(name);
        return section && std::ranges::any_of(section->list("hooks-libraries"), is_rbac);
    });
}

/// The rules of rbac are not read, so nobody that it may have limited gets more than read-only.
/// `entries` are those of `config.clients`. Accounts and single sign-on bring their own roles.
void limit_for_rbac(const std::vector<Section>& entries, ControlSocketConfig& config) {
    if (!config.has_users()) config.role = Role::ReadOnly;
    for (std::size_t i = 0; i < config.clients.size(); ++i) {
        if (i >= entries.size() || !entries[i].has("role")) config.clients[i].role = Role::ReadOnly;
    }
}

/// A socket that other hosts reach without a password or a certificate answers only monitors.
void limit_for_strangers(ControlSocketConfig& config) {
    const bool is_local =
        config.host.empty() ? is_loopback(config.address) : is_loopback_host(config.host);
    const bool needs_certificate = config.type == Type::Https && config.cert_required;
    if (is_local || needs_certificate || config.has_users()) return;
    config.only_monitoring = true;
    config.role = Role::ReadOnly;
}

/// Limits a control socket for which the file names no `role`.
void apply_default_rights(const Section& file, const Section& socket, ControlSocketConfig& config) {
    if (config.type == Type::Unix || socket.has("role")) return;
    if (has_rbac(file)) {
        const auto section = socket.map("authentication");
        limit_for_rbac(section ? section->list("clients") : std::vector<Section>(), config);
    }
    limit_for_strangers(config);
    if (config.only_monitoring) {
        socket.note("",
                    "shows only status and statistics, because other hosts reach it without a "
                    "password: for all commands, add 'authentication' or a 'role'");
    }
}

ControlSocketConfig read_socket(const Section& socket, const ReadFile& read_file) {
    ControlSocketConfig config;
    config.role = read_role(socket, Role::Admin);
    const std::string type = socket.text("socket-type").value_or("");
    if (!socket.has("socket-type")) {
        socket.error("", "a control socket needs 'socket-type': unix, http or https");
    } else if (equal_ignoring_case(type, "unix")) {
        read_unix(socket, config);
    } else {
        config.type = equal_ignoring_case(type, "https") ? Type::Https : Type::Http;
        if (socket.has("socket-name")) {
            socket.error("socket-name",
                         "is for a unix socket; here stand 'socket-address' and "
                         "'socket-port'");
        }
        read_http(socket, "socket-address", "socket-port", read_file, config);
    }
    return config;
}

bool same_place(const ControlSocketConfig& left, const ControlSocketConfig& right) {
    if ((left.type == Type::Unix) != (right.type == Type::Unix)) return false;
    if (left.type == Type::Unix) return left.path == right.path;
    return left.address == right.address && left.port == right.port;
}

void add(const Section& section, ControlSocketConfig socket,
         std::vector<ControlSocketConfig>& sockets) {
    const auto taken = [&](const auto& other) { return same_place(socket, other); };
    if (std::ranges::any_of(sockets, taken)) {
        return section.error("", "this socket appears a second time");
    }
    sockets.push_back(std::move(socket));
}

/// Builds the socket at this server's own url, where Kea partners and scripts send ha- commands.
ControlSocketConfig read_peer_socket(const Section& relationship, const Section& entry,
                                     const HaPeer& peer, const ReadFile& read_file) {
    ControlSocketConfig socket;
    socket.address = peer.address;
    socket.host = peer.host;
    socket.port = peer.port;
    socket.restricted = relationship.boolean("restrict-commands").value_or(true);
    const auto setter = [&](std::string_view key) -> const Section& {
        return entry.has(key) ? entry : relationship;
    };
    const auto text = [&](std::string_view key) { return setter(key).text(key).value_or(""); };
    socket.trust_anchor = text("trust-anchor");
    socket.cert_file = text("cert-file");
    socket.key_file = text("key-file");
    socket.cert_required =
        setter("require-client-certs").boolean("require-client-certs").value_or(true);
    const std::array files{socket.trust_anchor, socket.cert_file, socket.key_file};
    const auto missing = std::ranges::count(files, "");
    // As in Kea, the files switch TLS on, whatever the url begins with.
    socket.type = peer.https || missing < std::ssize(files) ? Type::Https : Type::Http;
    if (socket.type == Type::Https && missing > 0) {
        entry.error("url", std::string(peer.https ? "https" : "TLS") +
                               " needs 'trust-anchor', 'cert-file' and 'key-file'");
    } else if (socket.type == Type::Https && !peer.https) {
        entry.note("url",
                   "takes only TLS, because 'trust-anchor', 'cert-file' and 'key-file' are "
                   "given: send commands to https://");
    }
    constexpr ClientKeys kKeys{"basic-auth-user", "basic-auth-user-file", "basic-auth-password",
                               "basic-auth-password-file"};
    if (entry.has(kKeys.user) || entry.has(kKeys.user_file) || entry.has(kKeys.password_file)) {
        socket.clients.push_back(read_client(entry, "", read_file, kKeys));
    } else if (entry.has(kKeys.password)) {
        entry.note(kKeys.password,
                   "has no effect without 'basic-auth-user': this url asks for no password");
    }
    limit_for_strangers(socket);
    return socket;
}

/// Reports a control socket at this server's own url whose security is weaker than the peer
/// entry's. That socket takes every command under its own rules, as Kea's control agent did.
void compare_guards(const Section& entry, const ControlSocketConfig& peer,
                    const ControlSocketConfig& other) {
    const std::string socket =
        "the socket that takes commands at port " + std::to_string(other.port) + " already";
    const auto warn = [&](const std::string& lack) {
        entry.problems().warn(entry.origin("url"), entry.path("url"),
                              socket + " asks for no " + lack +
                                  ", and its rules count: let it ask, or choose another port here");
    };
    if (peer.type == Type::Https && other.type != Type::Https) {
        return entry.error("url", "asks for TLS, but " + socket +
                                      " has none: give it the same certificates, or choose "
                                      "another port here");
    }
    if (peer.type == Type::Https && peer.cert_required && !other.cert_required) warn("certificate");
    if (peer.has_users() && !other.has_users()) warn("password");
}

}  // namespace

void add_peer_sockets(const Section& file, const Section& dhcp, const ReadFile& read_file,
                      const Config& config, std::vector<ControlSocketConfig>& sockets) {
    std::vector<Section> relationships;
    for (const Section& hook : dhcp.list("hooks-libraries")) {
        const auto parameters = hook.map("parameters");
        if (!parameters) continue;
        for (Section& each : parameters->list("high-availability")) {
            relationships.push_back(std::move(each));
        }
    }
    for (std::size_t i = 0; i < std::min(relationships.size(), config.high_availability.size());
         ++i) {
        const HaPeer* own = config.high_availability[i].own_peer();
        for (const Section& entry : relationships[i].list("peers")) {
            if (own == nullptr || entry.text("name") != own->name) continue;
            ControlSocketConfig socket = read_peer_socket(relationships[i], entry, *own, read_file);
            if (has_rbac(file)) limit_for_rbac({}, socket);
            const auto serves = [&](const ControlSocketConfig& other) {
                if (other.type == Type::Unix || other.port != socket.port) return false;
                if (!other.host.empty()) return other.host == socket.host;
                return other.address == socket.address || other.address.is_unspecified();
            };
            const auto other = std::ranges::find_if(sockets, serves);
            if (other == sockets.end()) {
                sockets.push_back(std::move(socket));
            } else {
                compare_guards(entry, socket, *other);
            }
        }
    }
}

std::vector<ControlSocketConfig> read_control_sockets(const Section& file, const Section& dhcp,
                                                      const ReadFile& read_file) {
    std::vector<ControlSocketConfig> sockets;
    const auto read = [&](const Section& section) {
        ControlSocketConfig socket = read_socket(section, read_file);
        apply_default_rights(file, section, socket);
        add(section, std::move(socket), sockets);
    };
    if (const auto old = dhcp.map("control-socket"); old && !old->node().empty()) {
        if (dhcp.has("control-sockets")) {
            dhcp.error("control-socket", "is the older name of control-sockets: keep one");
        }
        read(*old);
    }
    for (const Section& section : dhcp.list("control-sockets")) read(section);
    return sockets;
}

void add_control_agent(const Section& file, const ReadFile& read_file,
                       std::vector<ControlSocketConfig>& sockets) {
    const auto agent = file.map("Control-agent");
    if (!agent) return;
    ControlSocketConfig http;
    http.type = Type::Http;
    http.role = read_role(*agent, Role::Admin);
    read_http(*agent, "http-host", "http-port", read_file, http);
    apply_default_rights(file, *agent, http);
    if (equal_ignoring_case(agent->text("socket-type").value_or(""), "https") &&
        http.type == Type::Http) {
        agent->problems().warn(
            agent->origin("socket-type"), agent->path("socket-type"),
            "the socket is not encrypted: add 'trust-anchor', 'cert-file' and 'key-file'");
    }
    if (!agent->list("loggers").empty()) {
        agent->note("loggers", "has no effect: the loggers of Dhcp4 or Dhcp6 also log commands");
    }
    std::string note = "there is no control agent: this frontend itself takes commands at " +
                       http.address.text() + " port " + std::to_string(http.port);
    add(*agent, std::move(http), sockets);
    const auto behind = agent->map("control-sockets");
    std::string served;
    for (const Family family : {Family::V4, Family::V6}) {
        const std::string section = numbered("Dhcp", family);
        if (!file.has(section)) continue;
        if (served.empty()) served = section;
        const auto own = behind ? behind->map(numbered("dhcp", family)) : std::nullopt;
        if (!own || !own->has("socket-name")) continue;
        ControlSocketConfig socket;
        socket.path = own->text("socket-name").value_or("");
        const auto taken = [&](const auto& other) { return same_place(socket, other); };
        if (std::ranges::none_of(sockets, taken)) {
            note += " and " + socket.path;
            sockets.push_back(std::move(socket));
        }
    }
    file.note("Control-agent", note + ", as control-sockets in " + served + " would say");
}

}  // namespace leasehold
