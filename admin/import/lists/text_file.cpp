#include "admin/import/lists/text_file.h"

#include <iconv.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <fstream>
#include <system_error>

namespace leasehold {
namespace {

/// `text` begins with the byte-order mark, which iconv reads and drops.
Result<std::string> from_utf16(std::string text, const std::string& path) {
    iconv_t converter = iconv_open("UTF-8", "UTF-16");
    if (reinterpret_cast<std::intptr_t>(converter) == -1)
        return fail(path + " is UTF-16, which this system cannot convert: save it as UTF-8");
    std::string converted(text.size() / 2 * 3, '\0');
    char *from = text.data(), *to = converted.data();
    std::size_t unread = text.size(), room = converted.size();
    iconv(converter, &from, &unread, &to, &room);
    iconv_close(converter);
    if (unread != 0) {
        return fail(path + " begins as UTF-16, but octet " + std::to_string(text.size() - unread) +
                    " is not: copy the file again, unchanged");
    }
    converted.resize(converted.size() - room);
    return converted;
}

std::unexpected<Error> too_large_a_list(const std::string& path) {
    return fail(path + " is larger than the limit of " + std::to_string(kTextFileMax >> 20) +
                " MiB: export and import a few subnets at a time");
}

}  // namespace

Result<TextFile> read_text_file(const std::string& path) {
    std::ifstream stream(path, std::ios::binary);
    struct stat found = {};
    if (!stream || stat(path.c_str(), &found) != 0)
        return fail("cannot read the file " + path + ": " + std::generic_category().message(errno));
    if (S_ISDIR(found.st_mode)) return fail(path + " is a folder: name the file in it");
    if (static_cast<std::size_t>(found.st_size) > kTextFileMax) return too_large_a_list(path);
    TextFile file{{}, DatabaseTime{} + seconds(found.st_mtime + 1)};
    std::array<char, 1 << 16> part{};
    while (stream.read(part.data(), part.size()) || stream.gcount() > 0) {
        const auto size = static_cast<std::size_t>(stream.gcount());
        if (file.text.size() + size > kTextFileMax) return too_large_a_list(path);
        file.text.append(part.data(), size);
    }
    if (stream.bad()) return fail("cannot read the file " + path + " to its end");
    if (file.text.starts_with("\x1f\x8b"))
        return fail(path + " is compressed: zcat " + path + " | leasehold-admin … -i /dev/stdin");
    if (file.text.starts_with("\xef\xbb\xbf")) file.text.erase(0, 3);
    if (file.text.starts_with("\xff\xfe") || file.text.starts_with("\xfe\xff")) {
        auto converted = from_utf16(std::move(file.text), path);
        if (!converted) return std::unexpected(converted.error());
        file.text = std::move(*converted);
    }
    return file;
}

std::vector<std::string_view> text_lines(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::size_t size = std::min(text.find_first_of("\r\n"), text.size());
        lines.push_back(text.substr(0, size));
        text.remove_prefix(size);
        if (!text.empty()) text.remove_prefix(text.starts_with("\r\n") ? 2 : 1);
    }
    return lines;
}

}  // namespace leasehold
