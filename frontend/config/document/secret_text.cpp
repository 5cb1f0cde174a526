#include "config/document/secret_text.h"

#include "base/bytes.h"
#include "base/text.h"
#include "config/document/text.h"

namespace leasehold {
Result<Secret> read_secret(const std::string& path, const ReadFile& read_file) {
    constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
    const auto text = read_file(path);
    if (!text) return std::unexpected(text.error());
    if (const auto why = unreadable(*text); !why.empty()) {
        return fail(path + ": " + std::string(why));
    }
    std::string_view rest = *text;
    if (rest.starts_with(kByteOrderMark)) rest.remove_prefix(kByteOrderMark.size());
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    Secret secret{std::string(line), ""};
    if (!is_storable_text(line)) {
        secret.doubt = path + ": the file is not in UTF-8: save it as UTF-8";
    } else if (trimmed(line).empty() && !trimmed(rest).empty()) {
        secret.doubt = path + ": the first line counts, and it is empty: remove it";
    }
    return secret;
}

}  // namespace leasehold
