// YAML as a tree. The only file that knows yaml-cpp.
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <map>
#include <new>
#include <set>
#include <sstream>

#include "base/bytes.h"
#include "base/signs.h"
#include "config/document/foreign.h"
#include "config/document/text.h"
#include "config/document/tree.h"
#include "config/document/yaml_slips.h"

namespace leasehold {
namespace {

// Aliases make trees larger than their text: more nodes than this, or more text than a source may
// have, is a trap, not a configuration.
constexpr std::size_t kAliasedNodesMax = 1'000'000;
constexpr auto kTooDeep = "more than 64 levels of lists and maps";
/// The key that takes over the entries of other maps (yaml.org/type/merge.html).
constexpr std::string_view kMergeKey = "<<";

/// What this file finds wrong itself: the parser's own words need an explanation, these do not.
class Refusal : public YAML::ParserException {
  public:
    using ParserException::ParserException;
};

int line_of(const YAML::Mark& mark) { return mark.line < 0 ? 0 : mark.line + 1; }

/// What a copy of a node costs.
struct TreeSize {
    std::size_t nodes = 0;
    std::size_t octets = 0;  ///< of its texts and keys

    void add(const ConfigNode& node) {
        ++nodes;
        octets += node.text.size();
        for (const std::string& key : node.keys) octets += key.size();
        for (const ConfigNode& child : node.children) add(child);
    }
};

/// The levels of lists and maps in a node, itself included.
std::size_t depth_of(const ConfigNode& node) {
    if (node.kind != NodeKind::Map && node.kind != NodeKind::List) return 0;
    std::size_t inner = 0;
    for (const ConfigNode& child : node.children) inner = std::max(inner, depth_of(child));
    return inner + 1;
}

/// Builds the tree from the parser's events with a stack of the nodes that are still open.
class TreeBuilder : public YAML::EventHandler {
  public:
    TreeBuilder(std::string_view text, ConfigProblems& problems)
        : text_(text), problems_(problems) {}

    void OnDocumentStart(const YAML::Mark& mark) override { mark_ = mark; }
    void OnDocumentEnd() override {}
    void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        add({NodeKind::Null, line_of(mark)}, mark, anchor);
    }
    void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
        const auto found = anchors_.find(anchor);
        if (found == anchors_.end()) throw Refusal(mark, "the alias names nothing");
        aliased_.add(found->second);
        if (aliased_.nodes > kAliasedNodesMax) {
            throw Refusal(mark, "the aliases up to here stand for more than " +
                                    std::to_string(kAliasedNodesMax) + " values");
        }
        if (aliased_.octets > kSourceSizeMax) {
            throw Refusal(mark, "the aliases up to here stand for more than 64 MiB of text");
        }
        if (stack_.size() + depth_of(found->second) > kTreeDepthMax) throw Refusal(mark, kTooDeep);
        add(found->second, mark, 0);
    }
    void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  const std::string& value) override {
        // yaml-cpp tells a quoted scalar from a plain one by the non-specific tag "!".
        const bool quoted = tag == "!";
        if (!quoted && tag != "?" && !tag.empty()) {
            throw Refusal(mark, "tags such as " + tag + " have no meaning here");
        }
        if (quoted) check_quotes(mark);
        if (const std::string why = unstorable_text(value); !why.empty()) throw Refusal(mark, why);
        const bool null = !quoted && (value.empty() || value == "~" || value == "null");
        const NodeKind kind = null ? NodeKind::Null : quoted ? NodeKind::Quoted : NodeKind::Plain;
        add({kind, line_of(mark), null ? "" : value}, mark, anchor);
    }
    void OnSequenceStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override {
        open(NodeKind::List, mark, anchor);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapStart(const YAML::Mark& mark, const std::string&, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override {
        open(NodeKind::Map, mark, anchor);
    }
    void OnMapEnd() override { close(); }

    ConfigNode take() { return std::move(root_); }

  private:
    struct Open {
        ConfigNode node;
        YAML::anchor_t anchor;
        bool key_waits = false;  ///< a map's key was read, its value was not
        bool merges = false;     ///< that key is the merge key
        std::string key;
        int key_line = 0;
        std::vector<ConfigNode> merged;
        int key_column = 0;
    };

    /// The parser takes a quote that is never closed for one that ends with the file.
    void check_quotes(const YAML::Mark& mark) const {
        const std::string slip =
            slip_of_quote(text_, static_cast<std::size_t>(std::max(mark.pos, 0)));
        if (!slip.empty()) throw Refusal(mark, slip);
    }

    void open(NodeKind kind, const YAML::Mark& mark, YAML::anchor_t anchor) {
        if (stack_.size() == kTreeDepthMax) throw Refusal(mark, kTooDeep);
        mark_ = mark;
        stack_.push_back({{kind, line_of(mark)}, anchor, false, false, "", 0, {}});
    }

    void close() {
        Open done = std::move(stack_.back());
        stack_.pop_back();
        if (done.node.kind == NodeKind::Map) {
            check_keys(done.node, problems_);
            if (!done.merged.empty()) merge(std::move(done.merged), done.node);
        }
        add(std::move(done.node), mark_, done.anchor);
    }

    /// What the map says itself counts, then what was merged first.
    static void merge(std::vector<ConfigNode> others, ConfigNode& map) {
        std::set<std::string> keys(map.keys.begin(), map.keys.end());
        for (ConfigNode& other : others) {
            for (std::size_t i = 0; i < other.keys.size(); ++i) {
                if (!keys.insert(other.keys[i]).second) continue;
                map.keys.push_back(std::move(other.keys[i]));
                map.key_origins.push_back(other.key_origins[i]);
                map.children.push_back(std::move(other.children[i]));
            }
        }
    }

    void add(ConfigNode node, const YAML::Mark& mark, YAML::anchor_t anchor) {
        if (anchor != 0) anchors_[anchor] = node;
        if (stack_.empty()) {
            root_ = std::move(node);
            return;
        }
        Open& parent = stack_.back();
        if (parent.node.kind == NodeKind::List) {
            parent.node.children.push_back(std::move(node));
        } else if (!parent.key_waits) {
            if (node.kind != NodeKind::Plain && node.kind != NodeKind::Quoted) {
                throw Refusal(mark, "expected a keyword");
            }
            parent.key_waits = true;
            parent.merges = node.kind == NodeKind::Plain && node.text == kMergeKey;
            parent.key = std::move(node.text);
            parent.key_line = node.origin;
            parent.key_column = mark.column + 1;
        } else {
            add_entry(parent, std::move(node), mark);
        }
    }

    static void add_entry(Open& parent, ConfigNode node, const YAML::Mark& mark) {
        parent.key_waits = false;
        if (parent.merges) return add_merged(parent, std::move(node), mark);
        parent.node.keys.push_back(std::move(parent.key));
        parent.node.key_origins.push_back(parent.key_line);
        node.key_column = parent.key_column;
        parent.node.children.push_back(std::move(node));
    }

    static void add_merged(Open& parent, ConfigNode node, const YAML::Mark& mark) {
        std::vector<ConfigNode> maps;
        if (node.kind == NodeKind::List) {
            maps = std::move(node.children);
        } else {
            maps.push_back(std::move(node));
        }
        for (ConfigNode& map : maps) {
            if (map.kind != NodeKind::Map) {
                throw Refusal(mark, "'<<' takes the alias of a map, or a list of such");
            }
            parent.merged.push_back(std::move(map));
        }
    }

    std::string_view text_;
    ConfigProblems& problems_;
    ConfigNode root_;
    std::vector<Open> stack_;
    std::map<YAML::anchor_t, ConfigNode> anchors_;
    TreeSize aliased_;
    YAML::Mark mark_;
};

}  // namespace

std::optional<ConfigNode> read_yaml(const std::string& text, ConfigProblems& problems) {
    if (const YamlSlip foreign = find_foreign_form(text); foreign.line != 0) {
        problems.error(foreign.line, "", foreign.message);
        return std::nullopt;
    }
    TreeBuilder builder(text, problems);
    try {
        std::istringstream stream(text);
        YAML::Parser parser(stream);
        if (!parser.HandleNextDocument(builder)) return ConfigNode{};
        ConfigNode root = builder.take();
        TreeBuilder second(text, problems);
        // Lines of plain words would be a document each.
        if (root.kind == NodeKind::Map && parser.HandleNextDocument(second)) {
            problems.error(second.take().origin, "", "expected one document, not several");
            return std::nullopt;
        }
        return root;
    } catch (const Refusal& e) {
        YamlSlip slip = find_missing_bracket(text);
        if (slip.line == 0) slip = {line_of(e.mark), e.msg};
        problems.error(slip.line, "", slip.message);
    } catch (const YAML::Exception& e) {
        YamlSlip slip = find_missing_bracket(text);
        if (slip.line == 0) slip = find_slip(text, line_of(e.mark), e.msg);
        problems.error(slip.line, "", slip.message);
    } catch (const std::bad_alloc&) {
        throw;  // read_tree() explains it
    } catch (const std::exception& e) {
        problems.error(0, "", e.what());
    }
    return std::nullopt;
}

}  // namespace leasehold
