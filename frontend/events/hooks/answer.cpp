#include "events/hooks/answer.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

#include "base/escape.h"
#include "base/text.h"
#include "config/check.h"
#include "config/document/value.h"
#include "config/readers.h"
#include "domain/v4/reply_options.h"
#include "domain/v6/reply6.h"
#include "events/hooks/question.h"

namespace leasehold {
namespace {

constexpr std::string_view kAnswerFields[] = {"id",    "drop",  "reason",      "classes",
                                              "cache", "error", "reservation", "option-data"};
constexpr std::string_view kGreetingFields[] = {"version", "options"};
constexpr std::size_t kHookTextMax = 500;
constexpr std::uint32_t kCacheSecondsMax = 7 * 86400;

/// Programs often write null for a value that they do not have.
void erase_null_fields(ConfigNode& node) {
    for (std::size_t i = node.keys.size(); i-- > 0;) {
        if (node.children[i].kind != NodeKind::Null) continue;
        const auto at = static_cast<std::ptrdiff_t>(i);
        node.children.erase(node.children.begin() + at);
        node.keys.erase(node.keys.begin() + at);
        node.key_origins.erase(node.key_origins.begin() + at);
    }
    for (ConfigNode& child : node.children) erase_null_fields(child);
}

/// "reservation/ip-address: expected …", for the first of the problems, which are not empty.
std::string first_problem(const std::vector<ConfigProblem>& problems) {
    const ConfigProblem& first = problems.front();
    return escaped_line((first.path.empty() ? "" : first.path + ": ") + first.message,
                        kHookTextMax);
}

/// Returns nothing, and reports an error, unless the line is a JSON map.
std::optional<ConfigNode> read_map_line(std::string_view line, ConfigProblems& problems) {
    // The reader expects blanks as the only white space. Valid texts have no other.
    std::string plain(line);
    std::ranges::replace_if(plain, [](char c) { return c == '\t' || c == '\r'; }, ' ');
    auto root = trimmed(plain).starts_with('{') ? read_json(plain, problems) : std::nullopt;
    if (root) {
        erase_null_fields(*root);
    } else if (problems.ok()) {
        problems.error(1, "", "expected a JSON map");
    }
    return root;
}

/// Finds the id in a line that is not valid JSON, so that its question fails at once.
std::optional<std::uint64_t> scan_for_id(std::string_view line) {
    constexpr std::string_view kKey = R"("id")";
    const std::size_t key = line.find(kKey);
    if (!trimmed(line).starts_with('{') || key == std::string_view::npos) return std::nullopt;
    line.remove_prefix(std::min(line.find_first_not_of(" :\"", key + kKey.size()), line.size()));
    std::uint64_t id = 0;
    const auto read = std::from_chars(line.data(), line.data() + line.size(), id);
    return read.ec == std::errc{} ? std::optional(id) : std::nullopt;
}

void check_field_names(const Section& line, std::span<const std::string_view> known) {
    for (const std::string& key : line.node().keys) {
        if (std::ranges::find(known, key) != known.end()) continue;
        const std::string nearest(nearest_word(known, key));
        return line.error(
            key, "unknown field" + (nearest.empty() ? "" : "; did you mean '" + nearest + "'?"));
    }
}

/// Reads the fields of an answer other than its id.
class VerdictReader {
  public:
    VerdictReader(const Section& answer, const OptionSchema& schema)
        : answer_(answer), schema_(schema) {}

    Verdict read() {
        check_field_names(answer_, kAnswerFields);
        expect("drop", answer_.boolean("drop").has_value(), "true or false");
        expect("cache", answer_.integer("cache").value_or(~0U) <= kCacheSecondsMax,
               "seconds from 0 to 604800");
        verdict_.drop = answer_.boolean("drop").value_or(false);
        verdict_.reason = text("reason");
        read_classes();
        if (is_list_of("option-data", NodeKind::Map, "a list of maps")) {
            for (const Section& entry : answer_.list("option-data")) {
                check_keywords_of(entry, Scope::OptionData);
            }
            verdict_.options = read_options(answer_, schema_);
            refuse_protocol_options(answer_, verdict_.options);
        }
        read_reservation();
        return std::move(verdict_);
    }

    std::string text(std::string_view key) const {
        const ConfigNode* node = answer_.node().find(key);
        if (node == nullptr) return "";
        expect(key, node->kind == NodeKind::Quoted, "a text");
        return escaped_line(node->text, kHookTextMax);
    }

  private:
    /// Reports an error if the field is there but not `is_right`.
    void expect(std::string_view key, bool is_right, std::string_view wanted) const {
        const ConfigNode* node = answer_.node().find(key);
        if (node == nullptr || is_right) return;
        answer_.error(key, "expected " + std::string(wanted) + ", got " + describe(*node));
    }

    bool is_list_of(std::string_view key, NodeKind kind, std::string_view wanted) const {
        const ConfigNode* node = answer_.node().find(key);
        const auto fits = [&](const ConfigNode& item) { return item.kind == kind; };
        const bool is_right = node != nullptr && node->kind == NodeKind::List &&
                              std::ranges::all_of(node->children, fits);
        expect(key, is_right, wanted);
        return is_right;
    }

    void read_classes() {
        if (!is_list_of("classes", NodeKind::Quoted, "a list of texts")) return;
        for (const ConfigNode& item : answer_.node().items("classes")) {
            if (item.text.empty()) answer_.error("classes", "expected names, got an empty text");
            verdict_.classes.push_back(item.text);
        }
    }

    void read_reservation() {
        const auto entry = answer_.map("reservation");
        expect("reservation", entry.has_value(), "a map");
        if (!entry) return;
        const bool is_v4 = schema_.family() == Family::V4;
        check_keywords_of(*entry, is_v4 ? Scope::Reservation4 : Scope::Reservation6);
        Reservation& host = verdict_.host.emplace(read_reserved_values(*entry, nullptr, schema_));
        refuse_protocol_options(*entry, host.options);
        const ClassNames classes = std::exchange(host.classes, {});
        verdict_.classes.insert(verdict_.classes.end(), classes.begin(), classes.end());
    }

    static void check_keywords_of(const Section& map, Scope scope) {
        check_hook_keywords(map.node(), scope, map.path(), /*refused=*/false, /*json=*/true,
                            map.problems());
    }

    /// In a configuration such an option gets only a note, and may set the server identifier.
    static void refuse_protocol_options(const Section& scope, const OptionSet& options) {
        for (const OptionValue& option : options) {
            if (option.enterprise != 0) continue;
            const auto why = scope.family() == Family::V4 ? why_never_sent(option.code)
                                                          : why_never_sent6(option.code);
            if (!why) continue;
            return scope.error("option-data", "a hook may not set option " +
                                                  std::to_string(option.code) + ": " +
                                                  std::string(*why));
        }
    }

    const Section& answer_;
    const OptionSchema& schema_;
    Verdict verdict_;
};

std::optional<HookAnswer> unreadable_answer(std::string_view line, std::string failure) {
    const auto id = scan_for_id(line);
    if (!id) return std::nullopt;
    return HookAnswer{.id = *id, .failure = std::move(failure)};
}

}  // namespace

Result<std::vector<std::uint16_t>> read_hook_greeting(std::string_view line, Family family) {
    ConfigProblems problems("");
    const auto root = read_map_line(line, problems);
    if (!root) return fail(first_problem(problems.take_errors()));
    const Section greeting(*root, "", problems, family);
    if (greeting.integer("version") != kHookVersion) {
        return fail("version: expected " + std::to_string(kHookVersion));
    }
    check_field_names(greeting, kGreetingFields);
    if (!problems.ok()) return fail(first_problem(problems.take_errors()));
    const ConfigNode* options = root->find("options");
    std::vector<std::uint16_t> codes;
    if (options == nullptr) return codes;
    const std::int64_t code_max = family == Family::V4 ? 254 : 0xffff;
    for (const ConfigNode& item : root->items("options")) {
        const std::int64_t code = integer_of(item).value_or(0);
        if (code >= 1 && code <= code_max) codes.push_back(static_cast<std::uint16_t>(code));
    }
    if (options->kind != NodeKind::List || codes.size() != options->children.size() ||
        codes.size() > kHookOptionsMax) {
        return fail("options: expected a list of at most " + std::to_string(kHookOptionsMax) +
                    " codes from 1 to " + std::to_string(code_max));
    }
    std::ranges::sort(codes);
    codes.erase(std::unique(codes.begin(), codes.end()), codes.end());
    return codes;
}

std::optional<HookAnswer> read_hook_answer(std::string_view line, const OptionSchema& schema,
                                           bool is_cut) {
    if (is_cut || line.size() > kHookLineSizeMax) {
        return unreadable_answer(line, "the line is longer than 64 KiB");
    }
    ConfigProblems problems("");
    const auto root = read_map_line(line, problems);
    if (!root) return unreadable_answer(line, first_problem(problems.take_errors()));
    const ConfigNode* id_node = root->find("id");
    if (id_node == nullptr) return std::nullopt;
    const std::int64_t id = integer_of(*id_node).value_or(-1);
    if (id < 0) return unreadable_answer(line, "id: expected a number, got " + describe(*id_node));

    const Section fields(*root, "", problems, schema.family());
    VerdictReader reader(fields, schema);
    Verdict verdict = reader.read();
    std::string error = reader.text("error");
    HookAnswer answer{.id = static_cast<std::uint64_t>(id)};
    if (!problems.ok()) {
        answer.failure = first_problem(problems.take_errors());
    } else if (fields.has("error")) {
        answer.failure = error.empty() ? "no reason is given" : std::move(error);
        answer.is_reported = true;
    } else {
        answer.verdict = std::make_shared<const Verdict>(std::move(verdict));
        answer.cache = seconds(fields.integer("cache").value_or(0));
        if (const auto notes = problems.take_notes(); !notes.empty()) {
            answer.note = first_problem(notes);
        }
    }
    return answer;
}

}  // namespace leasehold
