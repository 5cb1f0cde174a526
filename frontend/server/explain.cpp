#include "server/explain.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "codec/option_defs.h"
#include "config/keywords/keyword_text.h"
#include "control/argument_type_name.h"
#include "control/monitoring/metric_rows.h"
#include "control/requests/command_table.h"
#include "server/observer/log_rows.h"

namespace leasehold {
namespace {

/// Collects the entries of one name.
class Explanation {
  public:
    explicit Explanation(std::string_view name) : wanted_(name) {}

    /// Begins an entry and returns true if this is the wanted name.
    bool begin(std::string_view name, std::string_view kind) {
        if (name.empty()) return false;
        names_.push_back(name);
        if (lower_case(name) != lower_case(wanted_)) return false;
        if (!text_.empty()) text_ += '\n';
        text_.append(name).append(" (").append(kind).append(")\n");
        return true;
    }
    /// Adds a line, unless the value is empty.
    void add(std::string_view label, std::string_view value) {
        if (!value.empty()) text_.append("  ").append(label).append(value).append("\n");
    }
    Result<std::string> result() const {
        if (!text_.empty()) return text_;
        std::string nearest(nearest_word(names_, wanted_));
        const auto longer = std::ranges::find_if(names_, [&](std::string_view name) {
            return lower_case(name).find(lower_case(wanted_)) != std::string::npos;
        });
        if (nearest.empty() && !wanted_.empty() && longer != names_.end()) nearest = *longer;
        return fail("--explain: expected a keyword, option, command, log id or metric, got '" +
                    printable(wanted_) + "'; " +
                    (nearest.empty() ? "the manual lists them in docs/reference"
                                     : "did you mean '" + nearest + "'?"));
    }

  private:
    std::string_view wanted_;
    std::vector<std::string_view> names_;
    std::string text_;
};

/// Those that have an effect.
std::vector<std::string_view> keywords_inside(const Keyword& keyword) {
    std::vector<std::string_view> names;
    for (const Scope scope : scopes_inside(keyword)) {
        for (const Keyword& row : keywords()) {
            const bool is_own = row.scopes.contain(scope) && row.scopes != Scopes::all();
            if (is_own && row.status == KeywordStatus::Built) names.push_back(row.name);
        }
    }
    return names;
}

void explain_keywords(Explanation& out) {
    for (const Keyword& row : keywords()) {
        if (!out.begin(row.name, "keyword")) continue;
        out.add("", description_of(row));
        out.add("In: ", join(places_of(row), ", "));
        if (row.status != KeywordStatus::Built) continue;
        out.add("Value: ", expected(row));
        out.add("Default: ", default_text(row));
        out.add("Keywords: ", join(keywords_inside(row), ", "));
    }
}

void explain_options(Explanation& out, Family family) {
    const auto type_name = [](OptionType type) { return name_of(type); };
    for (const OptionSpace& space : option_spaces(family)) {
        for (const OptionDef& option : space.defs) {
            if (!out.begin(option.name, "option")) continue;
            out.add("Space: ", space.name);
            out.add("Code: ", std::to_string(option.code));
            const std::string type = option.fields.empty() ? std::string(name_of(option.type))
                                                           : join(option.fields, ", ", type_name);
            out.add("Data: ", option.array ? type + ", ..." : type);
            out.add("Space of its sub-options: ", option.encapsulates);
        }
    }
}

void explain_commands(Explanation& out) {
    for (const CommandRow& row : commands()) {
        if (!out.begin(row.name, "command")) continue;
        out.add("It ", std::string(row.says) + ".");
        out.add("Lowest role: ", name_of(row.role));
        if (row.has(kNeedsConfigControl)) out.add("Needs: ", "config-control");
        const auto arguments = describe_arguments(row.name, row.arguments).value();
        if (!arguments.empty()) out.add("", "Arguments:");
        for (const ArgumentRow* argument : arguments) {
            out.add("  " + std::string(argument->name) + " (" +
                        std::string(argument_type_name(argument->type)) + "): ",
                    argument->meaning);
        }
    }
}

}  // namespace

Result<std::string> explain_name(std::string_view name) {
    Explanation out(name);
    explain_keywords(out);
    for (const Family family : {Family::V4, Family::V6}) explain_options(out, family);
    explain_commands(out);
    for (const LogRow& row : kLogRows) {
        if (!out.begin(row.id, "log id") && !out.begin(row.id6, "log id")) continue;
        out.add("", row.meaning);
        out.add("Remedy: ", row.remedy);
    }
    for (const MetricRow& row : kMetricRows) {
        if (!out.begin(row.name, "metric")) continue;
        out.add("", row.help);
        out.add("Labels: ", join(split(row.labels, ' '), ", "));
    }
    return out.result();
}

}  // namespace leasehold
