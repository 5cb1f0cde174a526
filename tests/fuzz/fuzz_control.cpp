// Whatever comes by a control socket is answered, by JSON that says a result, and never deeper than
// our stack. An input is the file of a configuration and then requests, with a zero before each:
// what one changes, the next one meets. Its mutations are mostly of the values in a request, since
// few random texts would get as far as a command.

#include <algorithm>

#include "base/check.h"
#include "base/random.h"
#include "control/requests/command_table.h"
#include "control/requests/requests.h"
#include "store/hosts/host_statements.h"
#include "tests/control/small_frontend.h"

extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t size_max);

namespace leasehold {
namespace {

constexpr std::size_t kRequestsMax = 12;

/// A hosts database that keeps the reservation added last, and finds it whoever is sought.
class LastReservation final : public Session {
  public:
    Dialect dialect() const override { return Dialect::Sqlite; }
    SessionResult<void> connect() override { return {}; }
    bool connected() const override { return true; }
    void set_deadline(Deadline) override {}
    SessionResult<Answer> run(const Statement& statement,
                              std::span<const Argument> arguments) override {
        if (arguments.empty()) return Answer();  // the ids of the subnets that have reservations
        std::vector<Row>& rows = rows_[is_of_ipv6(statement) ? 1 : 0];
        if (arguments.front().is_list) {
            rows.assign(arguments.front().values.size(), {});
            for (const Argument& column : arguments.first(arguments.size() - 1)) {
                for (std::size_t i = 0; i < rows.size(); ++i) {
                    rows[i].push_back(cell_of(column.values[i]));
                }
            }
        }
        return Answer{rows, rows.size()};
    }
    SessionResult<Answer> run_raw(std::string_view) override { return Answer(); }
    SessionResult<void> begin() override { return {}; }
    SessionResult<void> commit() override { return {}; }
    void rollback() override {}

  private:
    static bool is_of_ipv6(const Statement& statement) {
        return &statement == &statements::kReserve6 || &statement == &statements::kHostSearch6 ||
               &statement == &statements::kHostList6 || &statement == &statements::kHostForget6;
    }
    static Cell cell_of(const Scalar& value) {
        if (const auto* number = std::get_if<std::int64_t>(&value)) return *number;
        if (const auto* text = std::get_if<std::string_view>(&value)) return std::string(*text);
        return {};
    }

    std::array<std::vector<Row>, 2> rows_;
};

std::vector<std::string> parts_of(std::string_view input) {
    std::vector<std::string> parts{""};
    for (const char c : input) {
        if (c != '\0') {
            parts.back() += c;
        } else if (parts.size() <= kRequestsMax) {
            parts.emplace_back();
        } else {
            break;
        }
    }
    return parts;
}

void ask(const std::string& text, test::SmallFrontend& frontend) {
    const std::string answer = *answer_unix(text, {}, frontend, &frontend.access);
    const Result<Json> told = parse_json(answer);
    check(told && told->contains("result"), "a unix socket gets one map");
    // Behind the first word an answer may repeat what was asked.
    const bool is_ours = told->value("text", "").starts_with("this is an error of Leasehold");
    check(!is_ours, "commands read what came");
    const HttpAnswer http = *answer_http(text, {}, frontend, &frontend.access);
    const Result<Json> answers = parse_json(http.body);
    check(answers && answers->is_array() == (http.status == 200), "HTTP gets a list, or a refusal");
    if (http.status != 200) return;
    for (const Json& one : *answers) check(one.contains("result"), "of answers");
}

void list_values(Json& value, std::vector<Json*>& all) {
    all.push_back(&value);
    if (!value.is_structured()) return;
    for (Json& inner : value) list_values(inner, all);
}

std::string mutated_text(std::string text) {
    constexpr std::size_t kLongerMax = 16;
    const std::size_t size = text.size();
    text.resize(size + kLongerMax);
    text.resize(LLVMFuzzerMutate(reinterpret_cast<std::uint8_t*>(text.data()), size, text.size()));
    std::erase(text, '\0');
    return text;
}

/// Changes one value somewhere in a request.
void mutate(Json& request, Random& random) {
    std::vector<Json*> all;
    list_values(request, all);
    Json& value = *all[random.below(all.size())];
    const Json values[] = {nullptr,
                           true,
                           "",
                           Json::array(),
                           Json::object(),
                           -1,
                           0,
                           1,
                           0.5,
                           4294967295,
                           UINT64_MAX,
                           "192.0.2.10",
                           "::1",
                           "*",
                           "0",
                           "01:02",
                           *all[random.below(all.size())],
                           commands()[random.below(commands().size())].name};
    if (value.is_object() && !value.empty() && random.chance(1, 2)) {
        value.erase(std::next(value.begin(), static_cast<int>(random.below(value.size()))));
    } else if (value.is_string() && random.chance(1, 2)) {
        value = mutated_text(value.get<std::string>());
    } else {
        value = Json(values[random.below(std::size(values))]);
    }
}

std::size_t put(const std::vector<std::string>& parts, std::uint8_t* data, std::size_t size_max) {
    std::string input = parts.front();
    for (std::size_t i = 1; i < parts.size(); ++i) input += '\0' + parts[i];
    const std::size_t size = std::min(input.size(), size_max);
    std::copy_n(input.begin(), size, data);
    return size;
}

std::string_view text_of(const std::uint8_t* data, std::size_t size) {
    return {reinterpret_cast<const char*>(data), size};
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::vector<std::string> parts = parts_of(text_of(data, size));
    test::SmallFrontend frontend;
    frontend.file = parts.front();
    (void)frontend.reload();
    frontend.hosts.emplace_back(std::make_unique<LastReservation>());
    frontend.join_pair();
    for (std::size_t i = 1; i < parts.size(); ++i) ask(parts[i], frontend);
    return 0;
}

extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t size_max, unsigned seed) {
    Random random(seed);
    std::vector<std::string> parts = parts_of(text_of(data, size));
    std::string& part = parts[random.below(parts.size())];
    Json request = Json::parse(part, nullptr, false);
    if (request.is_discarded() || random.chance(1, 8)) {
        return LLVMFuzzerMutate(data, size, size_max);
    }
    for (std::uint64_t left = 1 + random.below(3); left > 0; --left) mutate(request, random);
    part = to_text(request);
    return put(parts, data, size_max);
}

/// A request of one input comes to another's frontend, or its arguments to another command.
extern "C" std::size_t LLVMFuzzerCustomCrossOver(const std::uint8_t* data1, std::size_t size1,
                                                 const std::uint8_t* data2, std::size_t size2,
                                                 std::uint8_t* out, std::size_t size_max,
                                                 unsigned seed) {
    Random random(seed);
    std::vector<std::string> parts = parts_of(text_of(data1, size1));
    const std::vector<std::string> others = parts_of(text_of(data2, size2));
    const std::string& other = others[random.below(others.size())];
    std::string& part = parts[random.below(parts.size())];
    Json one = Json::parse(part, nullptr, false), two = Json::parse(other, nullptr, false);
    const auto has_arguments = [](const Json& request) {
        return request.is_object() && request.contains("arguments") &&
               request["arguments"].is_object();
    };
    if (has_arguments(one) && has_arguments(two) && random.chance(1, 2)) {
        one["arguments"].update(two["arguments"]);
        part = to_text(one);
    } else {
        parts.push_back(other);
    }
    return put(parts, out, size_max);
}
// NOLINTEND(readability-identifier-naming)

}  // namespace leasehold
