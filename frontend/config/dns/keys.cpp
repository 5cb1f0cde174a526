#include "config/dns/keys.h"

#include <algorithm>

#include "base/text.h"
#include "codec/base64.h"
#include "config/dns/names.h"
#include "config/document/secret_text.h"
#include "config/document/value.h"

namespace leasehold {
namespace {

struct AlgorithmRow {
    std::string_view name;
    TsigAlgorithm algorithm;
    unsigned mac_bits;
};
constexpr AlgorithmRow kAlgorithms[] = {
    {"HMAC-MD5", TsigAlgorithm::Md5, 128},       {"HMAC-SHA1", TsigAlgorithm::Sha1, 160},
    {"HMAC-SHA224", TsigAlgorithm::Sha224, 224}, {"HMAC-SHA256", TsigAlgorithm::Sha256, 256},
    {"HMAC-SHA384", TsigAlgorithm::Sha384, 384}, {"HMAC-SHA512", TsigAlgorithm::Sha512, 512},
};

/// In octets. Every server of every zone has its own copy of the key.
constexpr std::size_t kSecretSizeMax = 1024;

Result<Bytes> decode_secret(const std::string& text) {
    auto secret = from_base64(text);
    if (!secret || secret->empty()) {
        return fail(
            "expected the secret in base64: in the output of tsig-keygen, that is the text between "
            "the quotes after 'secret'");
    }
    if (secret->size() > kSecretSizeMax) return fail("expected a secret of at most 1024 octets");
    return std::move(*secret);
}

/// True if a file's name is probably the secret itself.
bool looks_like_secret(const std::string& path) {
    const bool is_odd = path.ends_with('=') || path.size() >= (path.starts_with('/') ? 64U : 20U);
    return is_odd && from_base64(path).has_value();
}

/// Kea reads only the first line. But openssl and base64 wrap long secrets at 64 and 76 columns. A
/// cut secret would be hard to find, so such a line is joined with the following ones.
Result<Bytes> secret_in_file(const std::string& path, const ReadFile& read_file) {
    const auto text = read_file(path);
    if (!text && looks_like_secret(path)) {
        return fail("expected the name of a file: to give the secret itself, use 'secret'");
    }
    const auto line = read_secret(path, [&](const std::string&) { return text; });
    if (!line) return std::unexpected(line.error());
    const bool may_be_wrapped = line->text.size() == 64 || line->text.size() == 76;
    auto secret = decode_secret(may_be_wrapped ? text->substr(text->find(line->text)) : line->text);
    if (!secret) secret = decode_secret(line->text);
    if (!secret) return fail("in " + path + ": " + secret.error().message);
    return secret;
}

Bytes read_key_secret(const Section& entry, const ReadFile& read_file) {
    const bool in_file = entry.has("secret-file");
    if (entry.has("secret") == in_file) {
        entry.error("", "a key needs either 'secret' or 'secret-file'");
        return {};
    }
    const std::string_view keyword = in_file ? "secret-file" : "secret";
    const auto text = entry.text(keyword);
    if (!text) return {};
    auto secret = in_file ? secret_in_file(*text, read_file) : decode_secret(*text);
    if (!secret) entry.error(keyword, secret.error().message);
    return secret.value_or(Bytes{});
}

/// RFC 8945 §5.2.2.1: a MAC keeps at least 10 octets, and at least half of its length.
unsigned read_digest_bits(const Section& entry, const AlgorithmRow& row) {
    const unsigned bits = entry.integer("digest-bits").value_or(0);
    const unsigned least = std::max(80U, row.mac_bits / 2);
    const std::string name(row.name), all = std::to_string(row.mac_bits);
    if (bits != 0 && (bits % 8 != 0 || bits < least)) {
        entry.error("digest-bits", "expected 0, or a multiple of 8 from " + std::to_string(least) +
                                       " to " + all + " for " + name + ", got " +
                                       std::to_string(bits));
    } else if (bits > row.mac_bits) {
        // Kea accepts this too, and sends the whole MAC.
        entry.note("digest-bits", "has no effect: " + name + " has only " + all + " bits");
    }
    return bits < row.mac_bits ? bits : 0;
}

}  // namespace

TsigKeys read_tsig_keys(const Section& ddns, const ReadFile& read_file) {
    TsigKeys keys;
    for (const Section& entry : ddns.list("tsig-keys")) {
        TsigKey key;
        key.secret = read_key_secret(entry, read_file);
        if (!entry.has("algorithm")) entry.error("", "a key needs 'algorithm'");
        for (const AlgorithmRow& row : kAlgorithms) {
            if (!equal_ignoring_case(entry.text("algorithm").value_or(""), row.name)) continue;
            key.algorithm = row.algorithm;
            key.digest_bits = read_digest_bits(entry, row);
        }
        const auto name = canonical_dns_name(entry.text("name").value_or(""));
        if (!name) {
            entry.error("name", entry.has("name") ? name.error().message : "a key needs 'name'");
            continue;
        }
        key.name = *name;
        if (!keys.emplace(*name, std::move(key)).second) {
            entry.error("name", "an earlier key has the same name: remove or rename one of them");
        }
    }
    return keys;
}

}  // namespace leasehold
