#include "control/requests/answer_writer.h"

#include <optional>
#include <utility>

#include "base/check.h"

namespace leasehold {
namespace {

/// An answer of up to this size is sent whole, with a Content-Length. Kea's own HTTP client cannot
/// read chunks.
constexpr std::size_t kWholeAnswerMax = 8U << 20U;
constexpr std::size_t kAnswerPieceSize = 1U << 20U;

}  // namespace

void AnswerWriter::add(CommandAnswer answer) {
    if (answer.list == nullptr) return add_text(to_text(to_json(std::move(answer))));
    parts_.push_back({"", std::move(answer.list)});
}

std::string AnswerWriter::finish(StoreAccess* access) && {
    std::string start = next(access == nullptr ? nullptr : &access->stores, kWholeAnswerMax);
    if (access != nullptr && !parts_.empty()) {
        access->rest = [writer = std::move(*this)](const Stores& stores) mutable {
            return writer.next(&stores, kAnswerPieceSize);
        };
    }
    return start;
}

std::string AnswerWriter::next(const Stores* stores, std::size_t size) {
    std::string out;
    for (; !parts_.empty(); parts_.pop_front()) {
        const Part& part = parts_.front();
        out += part.text;
        if (part.list == nullptr) continue;
        check(stores != nullptr, "only a command that has the store answers with a list");
        if (out.size() >= size || !write_list(*part.list, *stores, size, out)) break;
    }
    return out;
}

// The frame is joined from texts, because the list is sent before its end is known.
// "result" and "text" follow the list, so they can still report a database that failed halfway.
bool AnswerWriter::write_list(LongList& list, const Stores& stores, std::size_t size,
                              std::string& out) {
    const std::size_t start = out.size();
    const bool begins_here = !std::exchange(begun_, true);
    if (begins_here) out += R"({"arguments":{")" + std::string(list.name()) + R"(":[)";
    const auto take = [&](Json item) {
        if (items_++ > 0) out += ',';
        if (role_ < Role::Admin) item = without_secrets(std::move(item));
        out += to_text(item);
        return out.size() < size;
    };
    std::optional<CommandAnswer> end = list.read(stores, take);
    while (!end && !list.is_slow() && out.size() < size) end = list.read(stores, take);
    if (!end) {
        // An empty piece would end the answer, and JSON allows blanks between the items.
        if (out.empty()) out = " ";
        return false;
    }
    begun_ = false;
    items_ = 0;
    if (begins_here && end->result == CommandResult::Error) {
        out.resize(start);
        out += to_text(to_json(std::move(*end)));
        return true;
    }
    // Two maps are still open. Close each by appending another map without its opening brace.
    const Json beside = std::exchange(end->arguments, nullptr);
    out += beside.empty() ? "]}" : "]," + to_text(beside).substr(1);
    out += "," + to_text(to_json(std::move(*end))).substr(1);
    return true;
}

}  // namespace leasehold
