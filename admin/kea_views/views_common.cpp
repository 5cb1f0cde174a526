// The statements of kea-views, made from the tables of a dialect.
#include "admin/kea_views/views.h"
#include "codec/option_defs.h"

namespace leasehold {
namespace {

std::string with(std::string text, std::string_view mark, std::string_view value) {
    for (std::size_t at = text.find(mark); at != text.npos; at = text.find(mark, at + value.size()))
        text.replace(at, mark.size(), value);
    return text;
}

std::string standard_options(Family family) {
    std::string query;
    for (const OptionSpace& space : option_spaces(family)) {
        for (const OptionDef& option : space.defs) {
            query += (query.empty() ? "SELECT '" : "\n    UNION ALL SELECT '") +
                     std::string(space.name) + "' AS space, '" + std::string(option.name) +
                     "' AS name, " + std::to_string(option.code) + " AS code";
        }
    }
    return query;
}

std::string view_statement(const KeaViewDialect& dialect, const KeaView& view, Family family) {
    const bool v4 = family == Family::V4;
    std::string text = std::string(dialect.create_view) + " {kea}." + std::string(view.name) +
                       " AS " + std::string(view.query);
    text = with(text, "{46}", v4 ? "4" : "6");
    text = with(with(text, "{hosts4}", dialect.hosts4), "{hosts6}", dialect.hosts6);
    text = with(text, "{code_type}", v4 ? "smallint" : "integer");
    text = with(text, "{pd_pool}", v4 ? "" : dialect.pd_pool);
    return with(text, "{codes}", standard_options(family));
}

}  // namespace

std::string KeaViewPlace::fill(std::string_view text) const {
    const auto in_quotes = [&](const std::string& word) {
        const std::string mark(1, quote);
        return mark + with(word, mark, mark + mark) + mark;
    };
    const std::string named =
        with(with(std::string(text), "{kea}", in_quotes(name)), "{name}", name);
    return with(named, "{ours}", in_quotes(ours));
}

std::vector<std::string> kea_view_statements(const KeaViewDialect& dialect,
                                             const KeaViewPlace& place) {
    std::vector<std::string> all = {place.fill(dialect.create_schema)};
    if (!dialect.create_function.empty()) all.push_back(place.fill(dialect.create_function));
    for (const KeaView& view : dialect.views) {
        all.push_back(place.fill(view_statement(dialect, view, Family::V4)));
        if (view.name.find("{46}") != view.name.npos)
            all.push_back(place.fill(view_statement(dialect, view, Family::V6)));
    }
    return all;
}

}  // namespace leasehold
