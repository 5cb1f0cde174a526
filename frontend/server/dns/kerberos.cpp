#include "server/dns/kerberos.h"

#include <gssapi/gssapi.h>
#include <gssapi/gssapi_ext.h>
#include <gssapi/gssapi_krb5.h>

#include <array>
#include <mutex>
#include <utility>

#include "dns/wire/tkey.h"
#include "server/dns/kerberos_ticket.h"

namespace leasehold {
namespace {

/// The library declares its inputs without const, but does not change them.
gss_buffer_desc gss_input(ByteView data) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
    return {data.size(), const_cast<std::uint8_t*>(data.data())};
}

Bytes take_gss_output(gss_buffer_desc& buffer) {
    Bytes copy = to_bytes({static_cast<const std::uint8_t*>(buffer.value), buffer.length});
    OM_uint32 ignored = 0;
    gss_release_buffer(&ignored, &buffer);
    return copy;
}

/// The minor status is Kerberos' own, and says more than the major one.
std::string gss_status_text(OM_uint32 major, OM_uint32 minor) {
    std::string text;
    for (const auto& [status, type] :
         {std::pair(major, GSS_C_GSS_CODE), std::pair(minor, GSS_C_MECH_CODE)}) {
        OM_uint32 ignored = 0, position = 0;
        gss_buffer_desc said{};
        if (status == 0 || status == GSS_S_FAILURE) continue;
        gss_display_status(&ignored, status, type, GSS_C_NO_OID, &position, &said);
        text += (text.empty() ? "" : "; ") + to_string(take_gss_output(said));
    }
    return text;
}

class KerberosContext final : public GssContext {
  public:
    KerberosContext(const GssPeers& peers, KerberosTicket ticket, std::string key_name)
        : key_name_(std::move(key_name)),
          flags_(GSS_C_MUTUAL_FLAG | GSS_C_INTEG_FLAG |
                 (peers.detects_replays ? GSS_C_REPLAY_FLAG : 0U) |
                 (peers.checks_sequence ? GSS_C_SEQUENCE_FLAG : 0U)),
          ticket_(std::move(ticket)) {}
    KerberosContext(const KerberosContext&) = delete;
    KerberosContext& operator=(const KerberosContext&) = delete;
    KerberosContext(KerberosContext&&) = delete;
    KerberosContext& operator=(KerberosContext&&) = delete;
    ~KerberosContext() override {
        OM_uint32 ignored = 0;
        gss_delete_sec_context(&ignored, &context_, GSS_C_NO_BUFFER);
        gss_release_cred(&ignored, &credential_);
        gss_release_name(&ignored, &server_);
    }

    /// Offers only Kerberos, inside SPNEGO (RFC 3645 §9).
    Result<void> load_ticket() {
        gss_buffer_desc name = gss_input(as_bytes(ticket_.server));
        gss_key_value_element_desc cache{"ccache", ticket_.cache_name.c_str()};
        const gss_key_value_set_desc store{1, &cache};
        gss_OID_set_desc mechanisms{1, &spnego_};
        OM_uint32 minor = 0;
        OM_uint32 major = gss_import_name(&minor, &name, GSS_KRB5_NT_PRINCIPAL_NAME, &server_);
        if (major == GSS_S_COMPLETE) {
            major = gss_acquire_cred_from(&minor, GSS_C_NO_NAME, GSS_C_INDEFINITE, &mechanisms,
                                          GSS_C_INITIATE, &store, &credential_, nullptr, nullptr);
        }
        if (major == GSS_S_COMPLETE)
            major = gss_set_neg_mechs(&minor, credential_, gss_mech_set_krb5);
        if (major == GSS_S_COMPLETE) return {};
        return fail("cannot use the ticket (" + gss_status_text(major, minor) +
                    "): check krb5.conf and /etc/gss");
    }

    Result<Bytes> advance(ByteView token) override {
        gss_buffer_desc input = gss_input(token), output{};
        OM_uint32 minor = 0, granted = 0;
        const OM_uint32 major = gss_init_sec_context(
            &minor, credential_, &context_, server_, &spnego_, flags_, GSS_C_INDEFINITE,
            GSS_C_NO_CHANNEL_BINDINGS, &input, nullptr, &output, &granted, nullptr);
        Bytes next = take_gss_output(output);
        if (major != GSS_S_COMPLETE && major != GSS_S_CONTINUE_NEEDED) {
            return fail("cannot authenticate with the DNS server (" +
                        gss_status_text(major, minor) +
                        "): check server-principal, the server's keytab, and both clocks");
        }
        // RFC 3645 §3.1.1: without these, an answer would not prove who has sent it.
        constexpr OM_uint32 kNeeded = GSS_C_MUTUAL_FLAG | GSS_C_INTEG_FLAG;
        if (major == GSS_S_COMPLETE && (granted & kNeeded) != kNeeded) {
            return fail("the DNS server has not proved its identity: see its log");
        }
        is_established_ = major == GSS_S_COMPLETE;
        return next;
    }

    bool is_established() const override { return is_established_; }
    const std::string& client_principal() const override { return ticket_.client; }
    Duration ticket_lifetime() const override { return ticket_.lifetime; }

    const std::string& key_name() const override { return key_name_; }
    std::string_view algorithm() const override { return kGssAlgorithm; }
    bool is_gss() const override { return true; }

    Result<Bytes> mac_of(ByteView input) const override {
        gss_buffer_desc message = gss_input(input), mac{};
        OM_uint32 minor = 0;
        const std::scoped_lock lock(mutex_);
        const OM_uint32 major = gss_get_mic(&minor, context_, GSS_C_QOP_DEFAULT, &message, &mac);
        if (major != GSS_S_COMPLETE) return fail(gss_status_text(major, minor));
        return take_gss_output(mac);
    }

    /// Answers may come in any order, and be checked twice. A replay is harmless, because the MAC
    /// of an answer covers that of its request.
    bool matches(ByteView input, ByteView mac) const override {
        gss_buffer_desc message = gss_input(input), token = gss_input(mac);
        OM_uint32 minor = 0;
        const std::scoped_lock lock(mutex_);
        return GSS_ERROR(gss_verify_mic(&minor, context_, &message, &token, nullptr)) == 0;
    }

    std::string explain(TsigFault fault) const override {
        if (fault == TsigFault::BadKey) {
            return "it has lost the GSS-TSIG key, as after a restart. This frontend negotiates "
                   "another one";
        }
        return "make sure that the server has a zone with exactly this name, and takes secure "
               "updates of it from " +
               ticket_.client + ". If this happens only under load, set gss-replay-flag and " +
               "gss-sequence-flag to false";
    }

  private:
    const std::string key_name_;
    const OM_uint32 flags_;
    const KerberosTicket ticket_;
    /// 1.3.6.1.5.5.2. MIT's headers have no name for it.
    std::array<std::uint8_t, 6> spnego_octets_{0x2b, 0x06, 0x01, 0x05, 0x05, 0x02};
    gss_OID_desc spnego_{6, spnego_octets_.data()};
    gss_name_t server_ = GSS_C_NO_NAME;
    gss_cred_id_t credential_ = GSS_C_NO_CREDENTIAL;
    mutable std::mutex mutex_;  ///< signing and verifying change the context's sequence numbers
    gss_ctx_id_t context_ = GSS_C_NO_CONTEXT;
    bool is_established_ = false;
};

}  // namespace

Result<std::shared_ptr<GssContext>> begin_gss_context(const GssPeers& peers, std::string key_name) {
    auto ticket = get_kerberos_ticket(peers);
    if (!ticket) return std::unexpected(ticket.error());
    auto context =
        std::make_shared<KerberosContext>(peers, *std::move(ticket), std::move(key_name));
    if (auto loaded = context->load_ticket(); !loaded) return std::unexpected(loaded.error());
    return context;
}

}  // namespace leasehold
