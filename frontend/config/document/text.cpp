#include "config/document/text.h"

#include <algorithm>
#include <cstring>

#include "base/text.h"

namespace leasehold {
namespace {

// As in Kea: enough for people, and a file that includes itself is noticed.
constexpr int kIncludeDepthMax = 10;
constexpr std::size_t kFilesMax = 1000;
constexpr std::string_view kBlanks = " \t";

bool starts_json(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return first != std::string_view::npos && (text[first] == '{' || text[first] == '[');
}

void blank(std::string& text, std::size_t from, std::size_t to) {
    for (std::size_t i = from; i < to; ++i) {
        if (text[i] != '\n') text[i] = ' ';
    }
}

/// The end of the string that opens at `quote`, or of its line if it is not closed there.
std::size_t string_end(const std::string& text, std::size_t quote) {
    std::size_t i = quote + 1;
    while (i < text.size() && text[i] != '"' && text[i] != '\n') i += text[i] == '\\' ? 2 : 1;
    return std::min(i + 1, text.size());
}

/// One line of a file, taken apart around its include: before <?include "name"?> after.
struct Include {
    std::string_view before, name, after;
};

/// directive = "<?" "include" '"' name '"' "?>", with blanks between them
std::optional<Include> include_at(std::string_view line, std::size_t start) {
    std::string_view rest = line.substr(start);
    const auto takes = [&](std::string_view word) {
        if (!rest.starts_with(word)) return false;
        rest.remove_prefix(word.size());
        return true;
    };
    const auto blanks = [&] {
        rest.remove_prefix(std::min(rest.find_first_not_of(kBlanks), rest.size()));
        return true;
    };
    if (!(takes("<?") && blanks() && takes("include") && blanks() && takes("\""))) {
        return std::nullopt;
    }
    const std::string_view name = rest.substr(0, rest.find('"'));
    rest.remove_prefix(name.size());
    if (!(takes("\"") && blanks() && takes("?>"))) return std::nullopt;
    return Include{line.substr(0, start), name, rest};
}

/// A directive counts where a value may stand: in JSON outside strings, in YAML at the start of a
/// line, after "key:" or after "-".
std::optional<Include> find_include(std::string_view line, bool json) {
    // Counted as it goes: a configuration may be one long line.
    std::size_t counted = 0;
    std::ptrdiff_t quotes = 0;
    for (std::size_t start = line.find("<?"); start != std::string_view::npos;
         start = line.find("<?", start + 2)) {
        const std::string_view before = line.substr(0, start);
        quotes += std::ranges::count(before.substr(counted), '"');
        counted = start;
        if (json && quotes % 2 == 1) continue;
        const std::size_t last = before.find_last_not_of(kBlanks);
        const bool starts_line = last == std::string_view::npos;
        if (!json && !starts_line && before[last] != ':' && before[last] != '-') continue;
        if (const auto include = include_at(line, start)) return include;
    }
    return std::nullopt;
}

/// The start of a document, and what may stand before it: an included file may have them, as other
/// tools for YAML want, but what includes it has a document of its own.
bool starts_document(std::string_view line) {
    const std::string_view rest = trimmed(line.substr(std::min<std::size_t>(3, line.size())));
    return line.starts_with('%') ||
           (line.starts_with("---") && (rest.empty() || rest.starts_with('#')));
}

/// Line ends of Windows and of the first Macs become "\n".
void unify_line_ends(std::string& content) {
    if (content.find('\r') == std::string::npos) return;
    if (content.find('\n') == std::string::npos) {
        std::ranges::replace(content, '\r', '\n');
        return;
    }
    std::size_t size = 0;
    for (std::size_t i = 0; i < content.size(); ++i) {
        const bool ends_line =
            content[i] == '\r' && i + 1 < content.size() && content[i + 1] == '\n';
        if (!ends_line) content[size++] = content[i];
    }
    content.resize(size);
}

class Splicer {
  public:
    Splicer(const ReadFile& read_file, bool json) : read_file_(read_file), json_(json) {}

    /// Appends a file's lines, each after `indent`. False: failed() says why.
    bool append(std::string content, const std::string& file, const std::string& indent,
                int depth) {
        const std::size_t index = files_.size();
        files_.push_back(file);
        if (const auto why = unreadable(content); !why.empty()) {
            return fail(index, 0, std::string(why));
        }
        if (content.starts_with("\xef\xbb\xbf")) content.erase(0, 3);
        unify_line_ends(content);
        const bool json = json_ || starts_json(content);
        if (const int line = json ? blank_comments(content) : 0; line != 0) {
            return fail(index, line, "the comment that begins here with '/*' is never closed");
        }
        std::string_view rest = content;
        bool begun = json || depth == 0;
        for (int number = 1; !rest.empty(); ++number) {
            const std::size_t length = std::min(rest.find('\n'), rest.size());
            std::string_view line = rest.substr(0, length);
            if (!begun && starts_document(line)) line = {};
            begun = begun || (!trimmed(line).empty() && trimmed(line).front() != '#');
            if (depth > 0 && !json && trimmed(line) == "...") line = {};
            if (!append_line(line, index, number, indent, json, depth)) return false;
            rest.remove_prefix(std::min(length + 1, rest.size()));
        }
        return true;
    }

    std::string text;
    std::vector<LineOrigin> origins;
    const std::vector<std::string>& files() const { return files_; }
    const ConfigProblem& failed() const { return failed_; }

  private:
    bool append_line(std::string_view line, std::size_t file, int number, const std::string& indent,
                     bool json, int depth) {
        const std::size_t margin = std::min(line.find_first_not_of(' '), line.size());
        for (auto include = find_include(line, json); include; include = find_include(line, json)) {
            add(indent + std::string(include->before), file, number);
            const bool alone = include->before.find_first_not_of(kBlanks) == std::string_view::npos;
            const std::string deeper = indent + std::string(margin + (alone ? 0 : 2), ' ');
            if (!append_include(include->name, file, number, deeper, depth)) return false;
            line = include->after;
        }
        add(indent + std::string(line), file, number);
        return text.size() <= kSourceSizeMax ||
               fail(0, 0, "the configuration " + std::string(kSourceTooLarge));
    }

    bool append_include(std::string_view name, std::size_t file, int number,
                        const std::string& indent, int depth) {
        if (depth == kIncludeDepthMax) {
            return fail(file, number, "more than 10 files include one another");
        }
        if (files_.size() > kFilesMax) return fail(file, number, "more than 1000 included files");
        if (name.empty()) return fail(file, number, "cannot include it: no file is named");
        const std::string path = beside(files_[file], name);
        const auto content = read_file_(path);
        if (!content) return fail(file, number, "cannot include it: " + content.error().message);
        return append(*content, path, indent, depth + 1);
    }

    void add(const std::string& line, std::size_t file, int number) {
        text += line + "\n";
        origins.push_back({file, number});
    }

    bool fail(std::size_t file, int line, const std::string& message) {
        failed_ = {files_[file], line, "", message};
        return false;
    }

    const ReadFile& read_file_;
    bool json_;
    std::vector<std::string> files_;
    ConfigProblem failed_;
};

}  // namespace

std::string beside(const std::string& file, std::string_view name) {
    const std::size_t slash = file.rfind('/');
    if (name.starts_with('/') || slash == std::string::npos) return std::string(name);
    return file.substr(0, slash + 1) + std::string(name);
}

std::string_view unreadable(std::string_view content) {
    if (content.starts_with("\xff\xfe") || content.starts_with("\xfe\xff") ||
        content.substr(0, 2).find('\0') != std::string_view::npos) {
        return "the file is saved as UTF-16 (\"Unicode\"): save it as UTF-8";
    }
    // The parser of YAML takes an end of transmission for the end of the file.
    if (content.find('\0') != content.npos || content.find('\x04') != content.npos) {
        return "the file is no text: it has a NUL or another control character";
    }
    return "";
}

int blank_comments(std::string& text) {
    for (std::size_t i = 0; i < text.size();) {
        // strcspn is many times faster than a loop, and a configuration may have 64 MiB.
        i += std::strcspn(text.c_str() + i, "\"#/\t\r");
        if (i == text.size()) break;
        const std::string_view two = std::string_view(text).substr(i, 2);
        if (text[i] == '"') {
            i = string_end(text, i);
        } else if (text[i] == '#' || two == "//") {
            const std::size_t end = std::min(text.find('\n', i), text.size());
            blank(text, i, end);
            i = end;
        } else if (two == "/*") {
            const std::size_t end = text.find("*/", i + 2);
            if (end == std::string::npos) {
                return static_cast<int>(
                    std::count(text.begin(), text.begin() + static_cast<std::ptrdiff_t>(i), '\n') +
                    1);
            }
            blank(text, i, end + 2);
            i = end + 2;
        } else {
            // YAML forbids tabs in indentation; in JSON they are blanks like any other.
            if (text[i] == '\t' || text[i] == '\r') text[i] = ' ';
            ++i;
        }
    }
    return 0;
}

std::optional<SourceText> read_source(std::string_view text, const std::string& file,
                                      const ReadFile& read_file, ConfigProblems& problems) {
    if (text.size() > kSourceSizeMax) {
        problems.error(0, "", "the configuration " + std::string(kSourceTooLarge));
        return std::nullopt;
    }
    std::string first(text);
    if (first.starts_with("\xef\xbb\xbf")) first.erase(0, 3);
    unify_line_ends(first);
    std::string head = first;
    blank_comments(head);
    // A YAML file may open with a '#' comment that holds brackets, a JSON file with any comment.
    const bool json = starts_json(head);
    Splicer splicer(read_file, json);
    const bool ok = splicer.append(std::move(first), file, "", 0);
    problems.origins().set_lines(splicer.files(), splicer.origins);
    if (!ok) {
        const ConfigProblem& why = splicer.failed();
        // Its line is one of the file itself, not of the spliced text.
        std::vector<LineOrigin> origins(static_cast<std::size_t>(std::max(why.line, 1)));
        for (auto& origin : origins) {
            origin.file = static_cast<std::size_t>(std::ranges::find(splicer.files(), why.file) -
                                                   splicer.files().begin());
            origin.line = why.line;
        }
        problems.origins().set_lines(splicer.files(), std::move(origins));
        problems.error(std::max(why.line, 1), "", why.message);
        return std::nullopt;
    }
    return SourceText{std::move(splicer.text), json};
}

}  // namespace leasehold
