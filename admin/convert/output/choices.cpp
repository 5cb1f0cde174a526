#include "admin/convert/output/choices.h"

#include <algorithm>
#include <ranges>

#include "base/text.h"

namespace leasehold::convert {
namespace {

/// Limits the depth of the search. No option has room for more sub-options.
constexpr std::size_t kKeysMax = 500;

/// A depth-first search that decides one key at each level, by its settings in order of precedence.
class ChoiceSearch {
  public:
    ChoiceSearch(const Layers& layers, std::vector<Key> keys,
                 const std::function<ConfigNode(const Picked&)>& keywords_of, Sources& sources)
        : layers_(layers), keys_(std::move(keys)), keywords_of_(keywords_of), sources_(sources) {}

    Choices run() {
        visit(0, {});
        if (!sources_.ok() || !is_complete()) return {{{}, map_node()}};
        while (choices_.size() > 1 && choices_.end()[-2].says_the_same(choices_.back())) {
            choices_.erase(choices_.end() - 2);
        }
        return std::move(choices_);
    }

  private:
    bool is_complete() const { return !choices_.empty() && choices_.back().guard.empty(); }

    void visit(std::size_t level, const Guard& guard) {
        if (is_complete() || !sources_.ok()) return;
        if (level == keys_.size()) return add_choice(guard);
        for (const Settings* layer : layers_) {
            const auto found = layer->find(keys_[level]);
            if (found == layer->end()) continue;
            for (const auto& setting : std::views::reverse(found->second)) {
                origin_ = setting.origin;
                if (!sources_.spend((1 + guard.size()) * (1 + setting.guard.size()), origin_))
                    return;
                if (exclude_each_other(guard, setting.guard)) continue;
                Guard both = guard;
                both.insert(setting.guard.begin(), setting.guard.end());
                if (!is_covered(both)) pick(level, setting, both);
                if (both.size() == guard.size()) return;
            }
        }
        visit(level + 1, guard);
    }

    void pick(std::size_t level, const Setting& setting, const Guard& guard) {
        const std::size_t count = keys_.size();
        if (!setting.is_withheld) picked_[keys_[level]] = &setting;
        if (!setting.carries.empty()) add_keys_of(setting.carries);
        visit(level + 1, guard);
        keys_.resize(count);
        picked_.erase(keys_[level]);
    }

    void add_keys_of(const std::string& space) {
        std::set<Key> keys;
        for (const Settings* layer : layers_) {
            const auto end = layer->upper_bound({Field::Option, space, UINT32_MAX});
            for (auto at = layer->lower_bound({Field::Option, space}); at != end; ++at)
                keys.insert(at->first);
        }
        keys_.insert(keys_.end(), keys.begin(), keys.end());
        if (keys_.size() <= kKeysMax) return;
        sources_.stop(origin_, "expected at most " + std::to_string(kKeysMax) + " sub-options in " +
                                   shown(space) + ", and no space that contains itself");
    }

    /// True if an earlier choice takes all clients that pass the guard.
    bool is_covered(const Guard& guard) {
        for (const std::string& test : guard) {
            const auto [first, end] = by_test_.equal_range(test);
            for (auto at = first; at != end && sources_.spend(1, origin_); ++at) {
                if (std::ranges::includes(guard, choices_[at->second].guard)) return true;
            }
        }
        return false;
    }

    void add_choice(const Guard& guard) {
        if (is_covered(guard)) return;
        // A test is needless if earlier choices take the clients that fail it, as before `else`.
        Guard needed = guard;
        for (const std::string& test : guard) {
            needed.erase(test);
            if (!exclude_each_other(needed, Guard{negated(test)}) &&
                !is_covered(with(needed, negated(test)))) {
                needed.insert(test);
            }
        }
        // Index the choice by a test that no other has, if there is one.
        auto rare = std::ranges::find_if(
            needed, [&](const auto& test) { return !by_test_.contains(test); });
        if (!needed.empty())
            by_test_.emplace(rare == needed.end() ? *needed.begin() : *rare, choices_.size());
        std::size_t size = test_of(needed).size();
        for (const auto& [key, setting] : picked_) size += setting->value.size();
        sources_.spend(10 + guard.size() * guard.size() + size / 16, origin_);
        choices_.push_back({std::move(needed), keywords_of_(picked_)});
    }

    const Layers& layers_;
    std::vector<Key> keys_;
    const std::function<ConfigNode(const Picked&)>& keywords_of_;
    Sources& sources_;
    Picked picked_;
    Choices choices_;
    std::multimap<std::string, std::size_t> by_test_;
    Origin origin_ = 0;  ///< of the latest setting, for errors
};

}  // namespace

bool Choice::says_the_same(const Choice& other) const {
    return keywords.keys == other.keywords.keys &&
           std::ranges::equal(keywords.children, other.keywords.children, {}, &ConfigNode::text,
                              &ConfigNode::text);
}

std::string Choice::fingerprint() const {
    return test_of(guard) + join(keywords.keys, " ") +
           join(keywords.children, " ", &ConfigNode::text);
}

Choices choices_of(const Layers& layers, const std::vector<Key>& keys,
                   const std::function<ConfigNode(const Picked&)>& keywords_of, Sources& sources) {
    return ChoiceSearch(layers, keys, keywords_of, sources).run();
}

bool say_the_same(const Choices& one, const Choices& other) {
    return std::ranges::equal(one, other, [](const Choice& first, const Choice& second) {
        return first.guard == second.guard && first.says_the_same(second);
    });
}

Choices without_blanks(Choices choices) {
    Choices kept;
    std::vector<Guard> blanks;
    for (Choice& choice : choices) {
        if (choice.keywords.empty()) {
            blanks.push_back(std::move(choice.guard));
            continue;
        }
        kept.push_back({choice.guard, std::move(choice.keywords)});
        for (const Guard& blank : blanks) {
            if (!exclude_each_other(blank, choice.guard))
                kept.back().guard.insert(negated(test_of(blank)));
        }
    }
    return kept;
}

}  // namespace leasehold::convert
