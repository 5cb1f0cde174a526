#include "admin/convert/sources.h"

#include <algorithm>

#include "admin/convert/values.h"
#include "config/document/text.h"

namespace leasehold::convert {

Result<SourceFile> Sources::open(const std::string& path) {
    auto text = around_.read_file(path);
    if (!text) return std::unexpected(text.error());
    files_.push_back(path);
    size_ += text->size();
    if (size_ > kInputSizeMax || files_.size() > kInputFilesMax) {
        stop(last(), "expected at most " + std::to_string(kInputSizeMax >> 20) + " MiB in " +
                         std::to_string(kInputFilesMax) + " files: convert a part at a time");
        return fail(error_);
    }
    // Old Macs end a line with a carriage return alone.
    if (text->find('\n') == std::string::npos) std::ranges::replace(*text, '\r', '\n');
    return SourceFile{files_.size() - 1, path, std::move(*text)};
}

std::vector<std::string> Sources::candidates(const std::string& path, Origin statement) const {
    const std::string& file = files_.at(file_of(statement));
    std::vector<std::string> paths{beside(file, path), path};
    for (std::size_t slash = path.find('/'); slash < path.size() - 1 && paths.size() < kNestingMax;
         slash = path.find('/', slash + 1)) {
        paths.push_back(beside(file, path.substr(slash + 1)));
    }
    return paths;
}

Result<SourceFile> Sources::open_included(const std::string& path, Origin statement) {
    Error first;
    for (const std::string& candidate : candidates(path, statement)) {
        auto file = open(candidate);
        if (file || !ok()) return file;
        if (first.message.empty()) first = file.error();
    }
    gap(statement, first.message, "Everything in that file is missing.",
        "Convert as root on the old server, or copy that file beside this one.");
    return std::unexpected(first);
}

Origin Sources::add(std::size_t file, int line) {
    lines_.push_back({file, line});
    statements_.emplace_back();
    around_.progress(lines_.size());
    if (lines_.size() > kStatementsMax) {
        stop(last(), "expected at most " + std::to_string(kStatementsMax) +
                         " statements: convert a part at a time");
    }
    return last();
}

void Sources::add_comment(Origin origin, std::string_view lines) {
    statements_.at(index_of(origin)).comment += lines;
}

const std::string& Sources::comment(Origin origin) const {
    return statements_.at(index_of(origin)).comment;
}

std::string Sources::place(Origin origin) const {
    if (origin == 0) return files_.front();
    const LineOrigin& at = lines_.at(index_of(origin) - 1);
    return files_[at.file] + ":" + std::to_string(at.line);
}

Origins Sources::origins() const {
    Origins origins(files_.front());
    origins.set_lines(files_, lines_);
    return origins;
}

void Sources::gap(Origin origin, std::string subject, std::string effect, std::string remedy) {
    findings_.insert({origin, std::move(subject), std::move(effect), std::move(remedy)});
}

void Sources::note(Origin origin, std::string text) { gap(origin, std::move(text), "", ""); }

void Sources::stop(Origin origin, const std::string& message) {
    stop_with(place(origin) + ": " + message);
}

void Sources::stop_with(const std::string& message) {
    if (ok()) error_ = message;
}

bool Sources::spend(std::size_t work, Origin origin) {
    work_ += work;
    if (work_ > kWorkAtFirst + kWorkPerStatement * lines_.size()) {
        stop(origin,
             "the conditions and groups that affect this statement have too many "
             "combinations: remove some of them, and add them to the result by hand");
    }
    return ok();
}

void report_gap(const std::string& keyword, std::span<const KnownGap> rows, Origin origin,
                Sources& sources) {
    for (const KnownGap& row : rows) {
        if (is_one_of(keyword, row.keywords))
            return sources.gap(origin, shown(keyword), row.effect, row.remedy);
    }
    sources.gap(origin, shown(keyword), "Clients are served as if this statement were missing.",
                "Look for an equivalent in docs/reference/keywords.md, and check the result with "
                "rehearse.");
}

}  // namespace leasehold::convert
