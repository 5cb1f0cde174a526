#include "config/stored_options.h"

#include <algorithm>

#include "base/text.h"
#include "config/check.h"
#include "config/readers.h"

namespace leasehold {

StoredOptions read_stored_options(std::string_view json, const OptionSchema& schema) {
    StoredOptions stored;
    if (json.empty()) return stored;
    ConfigProblems problems("option_data");
    const std::string dhcp = numbered("Dhcp", schema.family());
    // Wrapped as text, so that the configuration's reader judges it and reports its lines.
    const std::string text = "{\"" + dhcp + "\": {\"option-data\": " + std::string(json) + "}}";
    // A row has no files to include.
    const ReadFile none = [](const std::string& path) -> Result<std::string> {
        return fail("a reservation of a database includes no files: " + path);
    };
    if (const auto source = read_source(text, "option_data", none, problems)) {
        if (const auto root = read_tree(*source, problems)) {
            check_keywords(*root, source->json, problems);
            const auto section = Section(*root, "", problems, schema.family()).map(dhcp);
            if (section) stored.options = read_options(*section, schema);
        }
    }
    for (const ConfigProblem& problem : problems.take_errors()) {
        stored.problems.push_back(problem.text());
    }
    return stored;
}

ClassNames read_stored_classes(std::string_view text) {
    text = trimmed(text);
    // PostgreSQL writes an array in braces.
    const bool is_list = (text.starts_with('[') && text.ends_with(']')) ||
                         (text.starts_with('{') && text.ends_with('}'));
    if (is_list) text = text.substr(1, text.size() - 2);
    ClassNames names;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of(",\r\n"), text.size());
        std::string_view name = trimmed(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
        const bool in_quotes =
            name.size() >= 2 && name.front() == name.back() && (name[0] == '"' || name[0] == '\'');
        if (in_quotes) name = name.substr(1, name.size() - 2);
        if (!name.empty()) names.emplace_back(name);
    }
    return names;
}

}  // namespace leasehold
