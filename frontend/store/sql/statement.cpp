#include "store/sql/statement.h"

#include <algorithm>
#include <bit>

#include "base/check.h"
#include "base/text.h"
#include "store/sql/common_fragments.h"

namespace leasehold {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

template <class Texts>
std::string_view text_for(const Texts& texts, Dialect dialect) {
    if (dialect == Dialect::MySql && texts.mysql != statements::kAsAbove) return texts.mysql;
    if (dialect != Dialect::Postgres && texts.sqlite != statements::kAsAbove) return texts.sqlite;
    return texts.postgres;
}

std::string_view take_front(std::string_view& rest, std::size_t size) {
    const std::string_view front = rest.substr(0, size);
    rest.remove_prefix(front.size());
    return front;
}

std::string_view take_word(std::string_view& rest) {
    return take_front(rest, rest.find_first_not_of("abcdefghijklmnopqrstuvwxyz_0123456789"));
}

/// Moves the text before the next name with this sign to `out`, and returns the name. Empty at the
/// end of the text. @@GLOBAL and $1 are not names.
std::string_view take_name(char sign, std::string_view& rest, std::string& out) {
    while (!rest.empty()) {
        const char next = take_front(rest, 1).front();
        if (next == sign && !rest.empty() && rest[0] >= 'a') return take_word(rest);
        out += next;
    }
    return {};
}

/// Returns the text between the parentheses that `rest` begins with, if it does.
std::string_view take_parentheses(std::string_view& rest) {
    if (!rest.starts_with('(')) return {};
    std::size_t end = 1;
    for (int depth = 1; depth > 0; ++end) {
        if (rest.at(end) == '(') ++depth;
        if (rest.at(end) == ')') --depth;
    }
    return take_front(rest, end).substr(1, end - 2);
}

std::string fragment_text(const Statement& statement, std::string_view name,
                          const std::string& argument, Dialect dialect) {
    for (const auto table : {statement.fragments, common_fragments()}) {
        const auto found = std::ranges::find(table, name, &statements::Fragment::name);
        if (found == table.end()) continue;
        if (found->value) return std::to_string(*found->value);
        return join(split(text_for(*found, dialect), '#'), argument);
    }
    return computed_fragment(name, argument);
}

std::string without_fragments(const Statement& statement, std::string_view rest, Dialect dialect) {
    std::string out;
    for (auto name = take_name('@', rest, out); !name.empty(); name = take_name('@', rest, out)) {
        const std::string argument = without_fragments(statement, take_parentheses(rest), dialect);
        out += without_fragments(statement, fragment_text(statement, name, argument, dialect),
                                 dialect);
    }
    return out;
}

std::string with_numbers(std::string_view rest, std::string_view parameters, Dialect dialect) {
    std::vector<std::string_view> names;
    std::vector<std::string> numbered;
    for (std::string_view parameter : split(parameters, ' ')) {
        names.push_back(take_word(parameter));
        numbered.push_back("$" + std::to_string(names.size()));
        if (dialect == Dialect::Postgres && !parameter.empty())
            numbered.back().append(":").append(parameter);
    }
    const auto index_of = [&](std::string_view name) {
        const auto found = std::ranges::find(names, name);
        check(found != names.end(), "a statement uses a parameter that it does not declare");
        return static_cast<std::size_t>(found - names.begin());
    };
    std::string out;
    for (auto name = take_name('$', rest, out); !name.empty(); name = take_name('$', rest, out)) {
        const std::size_t first = index_of(name);
        if (rest.starts_with("..")) {
            rest.remove_prefix(2);
            name = take_word(rest);
        } else if (dialect == Dialect::Postgres && rest.starts_with("*)")) {
            rest.remove_prefix(1);
            out.replace(out.rfind("IN ("), std::string::npos, "= ANY(");
        }
        out += join(std::span(numbered).subspan(first, index_of(name) + 1 - first), ",");
    }
    return out;
}

/// Reads "$12" at `at` and moves it behind; the number counts from 0.
std::size_t read_parameter(std::string_view text, std::size_t& at) {
    std::size_t number = 0;
    for (++at; at < text.size() && is_digit(text[at]); ++at) {
        number = number * 10 + static_cast<std::size_t>(text[at] - '0');
    }
    check(number > 0, "a statement has a $ without a number");
    return number - 1;
}

class Expansion {
  public:
    explicit Expansion(std::span<const Argument> arguments) : arguments_(arguments) {}

    /// `element` is which one of the lists' elements "$1" means.
    void append(std::string_view text, std::size_t element) {
        for (std::size_t at = 0; at < text.size();) {
            if (text[at] == '{') {
                const std::size_t end = text.find('}', at);
                repeat(text.substr(at + 1, end - at - 1));
                at = end + 1;
            } else if (text[at] == '\'') {
                const std::size_t end = text.find('\'', at + 1);
                out_.sql += text.substr(at, end - at + 1);
                at = end + 1;
            } else if (text[at] == '$') {
                const std::size_t argument = read_parameter(text, at);
                check(argument < arguments_.size(), "a statement wants more parameters");
                if (at < text.size() && text[at] == '*') {
                    ++at;
                    append_list(argument);
                } else {
                    append_one(argument, arguments_[argument].is_list ? element : 0);
                }
            } else {
                out_.sql += text[at++];
            }
        }
    }
    Expanded take() { return std::move(out_); }

  private:
    void append_one(std::size_t argument, std::size_t element) {
        out_.sql += '?';
        out_.places.push_back({argument, element});
    }
    void append_list(std::size_t argument) {
        const std::size_t size = arguments_[argument].values.size();
        if (size == 0) {
            out_.sql += "NULL";
            return;
        }
        for (std::size_t i = 0; i < std::bit_ceil(size); ++i) {
            if (i > 0) out_.sql += ',';
            append_one(argument, std::min(i, size - 1));
        }
    }
    void repeat(std::string_view text) {
        const bool commas = !text.starts_with('+');
        if (!commas) text.remove_prefix(1);
        std::size_t start = text.find('$');
        const Argument& first = arguments_[read_parameter(text, start)];
        for (std::size_t i = 0; i < first.values.size(); ++i) {
            if (i > 0 && commas) out_.sql += ',';
            append(text, i);
        }
    }

    std::span<const Argument> arguments_;
    Expanded out_;
};

}  // namespace

std::string Statement::fill(std::string_view sql, Dialect dialect) const {
    const std::string filled = with_numbers(without_fragments(*this, sql, dialect),
                                            without_fragments(*this, parameters, dialect), dialect);
    // MySQL gets the whole text with each call, so the indentation goes.
    return join(split(filled, '\n'), " ", trimmed);
}

std::string Statement::text(Dialect dialect) const {
    return fill(text_for(*this, dialect), dialect);
}

Expanded expand(std::string_view text, std::span<const Argument> arguments) {
    Expansion expansion(arguments);
    expansion.append(text, 0);
    return expansion.take();
}

}  // namespace leasehold
