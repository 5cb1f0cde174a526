#include "config/document/tree.h"

#include <algorithm>
#include <new>
#include <numeric>

namespace leasehold {

const ConfigNode* ConfigNode::find(std::string_view key) const {
    const auto found = std::ranges::find(keys, key);
    return found == keys.end() ? nullptr
                               : &children[static_cast<std::size_t>(found - keys.begin())];
}

std::optional<ConfigNode> read_tree(const SourceText& source, ConfigProblems& problems) {
    try {
        return source.json ? read_json(source.text, problems) : read_yaml(source.text, problems);
    } catch (const std::bad_alloc&) {
        problems.error(0, "", "there is too little memory to read it: raise this program's limit");
        return std::nullopt;
    }
}

void check_keys(const ConfigNode& map, ConfigProblems& problems) {
    // Sorted: a user-context may have any number of keys.
    std::vector<std::size_t> order(map.keys.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto key_at = [&](std::size_t i) -> const std::string& { return map.keys[i]; };
    std::ranges::stable_sort(order, {}, key_at);
    std::size_t first = 0;
    for (std::size_t i = 1; i < order.size(); ++i) {
        if (key_at(order[i]) != key_at(order[first])) {
            first = i;
            continue;
        }
        problems.error(map.key_lines[order[i]], "",
                       "'" + key_at(order[i]) + "' stands here a second time; the first is at " +
                           problems.place(map.key_lines[order[first]]));
    }
}

}  // namespace leasehold
