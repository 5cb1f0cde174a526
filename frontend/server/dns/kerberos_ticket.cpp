#include "server/dns/kerberos_ticket.h"

#include <krb5/krb5.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <string_view>

namespace leasehold {
namespace {

struct KerberosAdvice {
    krb5_error_code code;
    std::string_view remedy;
    bool is_refusal = false;
};

constexpr auto kOldKeytab =
    "the keytab does not have the account's current key: export a new one to every frontend";
constexpr auto kWrongClock =
    "the clocks of this frontend and the KDC differ too much: synchronize both with NTP";
constexpr auto kNoKdc =
    "make sure that krb5.conf or DNS names the realm's KDC, that it runs, and "
    "that this frontend can reach its port 88";
constexpr auto kRenewCache =
    "run kinit for this cache, or use client-keytab, which needs no renewal";
constexpr auto kNotInKeytab =
    "the keytab has no key for this principal: compare client-principal with the output of "
    "klist -k";
constexpr auto kNoRealm = "write each principal with its realm, as in dhcp@EXAMPLE.ORG";

constexpr KerberosAdvice kKerberosAdvice[] = {
    {KRB5KDC_ERR_PREAUTH_FAILED, kOldKeytab, true},
    {KRB5KRB_AP_ERR_BAD_INTEGRITY, kOldKeytab, true},
    {KRB5_PREAUTH_FAILED, kOldKeytab, true},
    {KRB5KDC_ERR_KEY_EXP, "the account's password has expired: set one, and export a keytab", true},
    {KRB5KDC_ERR_CLIENT_REVOKED, "the account is locked or disabled: enable it again", true},
    {KRB5KDC_ERR_C_PRINCIPAL_UNKNOWN,
     "the KDC does not know this principal: correct client-principal, or create the account"},
    {KRB5KDC_ERR_S_PRINCIPAL_UNKNOWN,
     "the KDC does not know this principal: server-principal must be DNS/ and the server's full "
     "host name, as registered at the KDC"},
    {KRB5KDC_ERR_ETYPE_NOSUPP, "allow AES for the account, and export a keytab with AES keys"},
    {KRB5KRB_AP_ERR_SKEW, kWrongClock},
    {KRB5_KDCREP_SKEW, kWrongClock},
    {KRB5KRB_AP_ERR_TKT_NYV, kWrongClock},
    {KRB5KDC_ERR_NEVER_VALID, kWrongClock},
    {KRB5_KDCREP_MODIFIED, "write the realm as the KDC does, which is usually in capitals"},
    {KRB5_KDC_UNREACH, kNoKdc},
    {KRB5_REALM_UNKNOWN, kNoKdc},
    {KRB5_REALM_CANT_RESOLVE, kNoKdc},
    {KRB5KRB_AP_ERR_TKT_EXPIRED, kRenewCache},
    {KRB5_FCC_NOFILE, kRenewCache},
    {KRB5_CC_NOTFOUND, kRenewCache},
    {KRB5_KT_NOTFOUND, kNotInKeytab},
    {KRB5_KT_END, "the keytab is empty: export it again"},
    {KRB5_KEYTAB_BADVNO, "the file is not a keytab: export it again, and copy it as binary data"},
    {KRB5_CONFIG_NODEFREALM, kNoRealm},
    {KRB5_PARSE_MALFORMED, kNoRealm},
    {ENOENT, "copy the keytab there, or correct client-keytab"},
    {EACCES, "let the frontend's user read the file"},
    {KRB5_FCC_PERM, "let the frontend's user read the file"},
};

/// Owns the library's objects for one ticket. They all need the context to be freed.
class KerberosSession {
  public:
    KerberosSession() = default;
    KerberosSession(const KerberosSession&) = delete;
    KerberosSession& operator=(const KerberosSession&) = delete;
    KerberosSession(KerberosSession&&) = delete;
    KerberosSession& operator=(KerberosSession&&) = delete;
    ~KerberosSession() {
        if (context_ == nullptr) return;
        if (own_cache_ != nullptr) krb5_cc_destroy(context_, own_cache_);
        if (users_cache_ != nullptr) krb5_cc_close(context_, users_cache_);
        if (keytab_ != nullptr) krb5_kt_close(context_, keytab_);
        krb5_free_principal(context_, client_);
        krb5_free_principal(context_, server_);
        krb5_free_context(context_);
    }

    Result<KerberosTicket> get_ticket(const GssPeers& peers) {
        return checked(krb5_init_context(&context_), "read krb5.conf")
            .and_then([&] { return parse(peers.server_principal, server_); })
            .and_then([&] { return parse(peers.client_principal, client_); })
            .and_then([&] {
                return checked(krb5_cc_new_unique(context_, "MEMORY", nullptr, &own_cache_),
                               "make a cache of credentials");
            })
            .and_then([&] { return uses_keytab(peers) ? log_in(peers) : open_cache(peers); })
            .and_then([&] { return ask_for_ticket(); });
    }

  private:
    Result<void> checked(krb5_error_code code, const std::string& action) const {
        if (code == 0) return {};
        const char* said = krb5_get_error_message(context_, code);
        std::string message = "cannot " + action + " (" + said + ")";
        krb5_free_error_message(context_, said);
        const auto* advice = std::ranges::find(kKerberosAdvice, code, &KerberosAdvice::code);
        if (advice == std::end(kKerberosAdvice)) {
            return fail(message + ": try the same with kinit and kvno, as the frontend's user");
        }
        return fail(message.append(": ").append(advice->remedy),
                    advice->is_refusal ? Error::Kind::Refused : Error::Kind::Other);
    }

    Result<void> parse(const std::string& name, krb5_principal& principal) const {
        if (name.empty()) return {};
        return checked(krb5_parse_name(context_, name.c_str(), &principal),
                       "read the principal '" + name + "'");
    }

    std::string text_of(krb5_const_principal principal) const {
        char* made = nullptr;
        if (krb5_unparse_name(context_, principal, &made) != 0) return "";
        std::string text = made;
        krb5_free_unparsed_name(context_, made);
        return text;
    }

    /// As in Kerberos itself, the default client keytab counts only if it has keys.
    bool uses_keytab(const GssPeers& peers) {
        if (!peers.keytab.empty()) return true;
        return peers.credentials_cache.empty() && krb5_kt_client_default(context_, &keytab_) == 0 &&
               krb5_kt_have_content(context_, keytab_) == 0;
    }

    /// Also fails if the keytab cannot be read, which the login would report less clearly.
    krb5_error_code read_first_entry() {
        krb5_kt_cursor cursor = nullptr;
        if (const auto code = krb5_kt_start_seq_get(context_, keytab_, &cursor)) return code;
        krb5_keytab_entry entry{};
        krb5_error_code code = krb5_kt_next_entry(context_, keytab_, &entry, &cursor);
        krb5_kt_end_seq_get(context_, keytab_, &cursor);
        if (code != 0) return code;
        if (client_ == nullptr) code = krb5_copy_principal(context_, entry.principal, &client_);
        krb5_free_keytab_entry_contents(context_, &entry);
        return code;
    }

    Result<void> log_in(const GssPeers& peers) {
        const std::string keytab =
            keytab_ == nullptr ? "the keytab " + peers.keytab : "the default client keytab";
        krb5_error_code code =
            keytab_ == nullptr ? krb5_kt_resolve(context_, peers.keytab.c_str(), &keytab_) : 0;
        if (code == 0) code = read_first_entry();
        if (code != 0) return checked(code, "read " + keytab);
        const std::string action = "log in as " + text_of(client_) + " with " + keytab;
        krb5_get_init_creds_opt* options = nullptr;
        code = krb5_get_init_creds_opt_alloc(context_, &options);
        if (code == 0) code = krb5_get_init_creds_opt_set_out_ccache(context_, options, own_cache_);
        krb5_creds granting{};
        if (code == 0) {
            code = krb5_get_init_creds_keytab(context_, &granting, client_, keytab_, 0, nullptr,
                                              options);
        }
        auto done = checked(code, action);
        // The KDC may spell the name differently, and the cache has its spelling.
        if (done) std::swap(client_, granting.client);
        krb5_free_cred_contents(context_, &granting);
        krb5_get_init_creds_opt_free(context_, options);
        return done;
    }

    Result<void> open_cache(const GssPeers& peers) {
        const std::string& name = peers.credentials_cache;
        krb5_error_code code = name.empty() ? 0 : krb5_cc_set_default_name(context_, name.c_str());
        // The search for a principal's cache would report one that is not readable as missing.
        if (access(kerberos_file_of(name).c_str(), R_OK) != 0 && errno == EACCES) code = EACCES;
        if (code == 0) {
            // A collection such as DIR: has one cache for each principal.
            code = client_ != nullptr ? krb5_cc_cache_match(context_, client_, &users_cache_)
                                      : krb5_cc_default(context_, &users_cache_);
        }
        if (code == 0 && client_ == nullptr) {
            code = krb5_cc_get_principal(context_, users_cache_, &client_);
        }
        if (code == 0) code = krb5_cc_initialize(context_, own_cache_, client_);
        return checked(code, name.empty() ? "use the default cache of credentials"
                                          : "use the cache of credentials " + name);
    }

    Result<KerberosTicket> ask_for_ticket() {
        const bool is_from_user = users_cache_ != nullptr;
        KerberosTicket made{std::string("MEMORY:") + krb5_cc_get_name(context_, own_cache_),
                            text_of(client_),
                            text_of(server_),
                            {},
                            nullptr};
        krb5_creds wanted{};
        wanted.client = client_;
        wanted.server = server_;
        krb5_creds* ticket = nullptr;
        krb5_timestamp now = 0;
        krb5_error_code code =
            krb5_get_credentials(context_, is_from_user ? KRB5_GC_NO_STORE : 0,
                                 is_from_user ? users_cache_ : own_cache_, &wanted, &ticket);
        if (code == 0 && is_from_user) code = krb5_cc_store_cred(context_, own_cache_, ticket);
        if (code == 0) code = krb5_timeofday(context_, &now);
        if (code == 0) {
            // Timestamps are unsigned in fact, which matters from 2038 on.
            made.lifetime = seconds(
                static_cast<std::int32_t>(static_cast<std::uint32_t>(ticket->times.endtime) -
                                          static_cast<std::uint32_t>(now)));
            if (made.lifetime <= Duration{}) code = KRB5KRB_AP_ERR_TKT_EXPIRED;
        }
        krb5_free_creds(context_, ticket);
        return checked(code, "get a ticket for " + made.server).transform([&] { return made; });
    }

    krb5_context context_ = nullptr;
    krb5_principal client_ = nullptr, server_ = nullptr;
    krb5_keytab keytab_ = nullptr;
    krb5_ccache users_cache_ = nullptr, own_cache_ = nullptr;
};

}  // namespace

Result<KerberosTicket> get_kerberos_ticket(const GssPeers& peers) {
    const auto session = std::make_shared<KerberosSession>();
    auto ticket = session->get_ticket(peers);
    if (ticket) ticket->cache = session;
    return ticket;
}

}  // namespace leasehold
