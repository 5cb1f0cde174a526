// Kea's JSON as a tree, whose comments are blanked. Line numbers, notes and the words of messages
// are why no library reads the whole of it.
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/signs.h"
#include "codec/json_string.h"
#include "config/document/tree.h"
#include "config/keywords/keywords.h"

namespace leasehold {
namespace {

/// What stood last decides what may follow.
enum class Last : std::uint8_t { Open, Keyword, Value, Comma, Colon };

constexpr std::string_view kNoColon = "expected ':' and a value after the keyword";

/// What people type in place of what JSON wants.
struct Slip {
    char typed;
    std::string_view remedy;
};
constexpr Slip kSlips[] = {
    {'\'', "text stands in double quotes"},
    {';', "a ',' stands between two values"},
    {'=', "a ':' stands between a keyword and its value"},
    {'<', "a file is included by <?include \"name\"?> on one line"},
    {'\\', "a backslash may stand inside a text only"},
};

class JsonReader {
  public:
    JsonReader(std::string_view text, ConfigProblems& problems)
        : text_(text), problems_(problems) {}

    std::optional<ConfigNode> run() {
        while (ok_ && position_ < text_.size()) token();
        if (ok_ && !open_.empty()) {
            fail(open_.back().node.origin,
                 quoted(bracket_of(open_.back())) + " is opened here and never closed");
        }
        if (!ok_) return std::nullopt;
        return std::move(root_);
    }

  private:
    /// A map or list that is not closed yet, with the keyword that waits for a value.
    struct Open {
        ConfigNode node;
        std::string key;
        int key_line = 0, key_column = 0;
    };

    static char bracket_of(const Open& open) { return open.node.kind == NodeKind::Map ? '{' : '['; }

    void token() {
        const char c = text_[position_];
        if (c == '\n') {
            ++line_;
            line_start_ = position_ + 1;
        }
        if (c == '\n' || c == ' ') {
            ++position_;
        } else if (c == '"') {
            string();
        } else if (c == '{' || c == '[') {
            open(c);
        } else if (c == '}' || c == ']') {
            close(c);
        } else if (c == ',') {
            comma();
        } else if (c == ':') {
            colon();
        } else {
            word();
        }
    }

    void string() {
        const std::size_t start = position_++;
        bool escapes = false;
        while (position_ < text_.size() && text_[position_] != '"' && text_[position_] != '\n') {
            const bool escape = text_[position_] == '\\' && position_ + 1 < text_.size() &&
                                text_[position_ + 1] != '\n';
            escapes = escapes || escape;
            position_ += escape ? 2 : 1;
        }
        if (position_ >= text_.size() || text_[position_] == '\n') {
            return fail(line_, "the text that begins here is not closed before its line ends");
        }
        ++position_;
        const std::string_view whole = text_.substr(start, position_ - start);
        std::string text(whole.substr(1, whole.size() - 2));
        if (escapes) {
            auto plain = text_of_json(whole);
            if (!plain) {
                return fail(line_,
                            "a text here has a '\\' that begins nothing JSON knows: write '\\\\' "
                            "for each backslash");
            }
            text = std::move(*plain);
        }
        if (std::string why = unstorable_text(text); !why.empty())
            return fail(line_, std::move(why));
        scalar(whole, NodeKind::Quoted, std::move(text));
    }

    void word() {
        const std::size_t start = position_;
        while (position_ < text_.size() && is_word(text_[position_])) ++position_;
        const std::string_view whole = text_.substr(start, position_ - start);
        if (whole.empty()) return unexpected(character_at(text_, start));
        const bool null = whole == "null";
        scalar(whole, null ? NodeKind::Null : NodeKind::Plain, std::string(null ? "" : whole));
    }

    void unexpected(std::string_view character) {
        std::string remedy = odd_sign(character);
        for (const Slip& slip : kSlips) {
            if (character.front() == slip.typed) remedy = slip.remedy;
        }
        const bool visible = character.front() > ' ' || character.size() > 1;
        fail(line_, "unexpected " +
                        (visible ? "'" + std::string(character) + "'" : "control character") +
                        (remedy.empty() ? "" : ": " + remedy));
    }

    void scalar(std::string_view whole, NodeKind kind, std::string text) {
        if (!value(whole)) return;
        if (last_ == Last::Keyword) {
            open_.back().key = kind == NodeKind::Null ? "null" : std::move(text);
            open_.back().key_line = line_;
            open_.back().key_column = static_cast<int>(position_ - whole.size() - line_start_) + 1;
        } else {
            add({kind, line_, std::move(text)});
        }
    }

    /// May a value, or a keyword, stand here? `what` may be a secret: it is repeated only if it is
    /// known to be a keyword.
    bool value(std::string_view what) {
        if (last_ == Last::Keyword) {
            fail(line_, std::string(kNoColon));
        } else if (last_ == Last::Value) {
            const bool harmless = what == "{" || what == "[" || is_keyword(what);
            fail(line_, open_.empty()
                            ? "expected nothing behind the last bracket"
                            : "expected ',' or a closing bracket before " +
                                  std::string(harmless ? what : "the text that begins here"));
        }
        const bool in_map = !open_.empty() && open_.back().node.kind == NodeKind::Map;
        last_ = in_map && last_ != Last::Colon ? Last::Keyword : Last::Value;
        return ok_;
    }

    static bool is_keyword(std::string_view what) {
        return what.size() > 2 && what.front() == '"' &&
               is_any_keyword(what.substr(1, what.size() - 2));
    }

    void add(ConfigNode node) {
        if (open_.empty()) {
            root_ = std::move(node);
            return;
        }
        Open& parent = open_.back();
        if (parent.node.kind == NodeKind::Map) {
            parent.node.keys.push_back(std::move(parent.key));
            parent.node.key_origins.push_back(parent.key_line);
            node.key_column = parent.key_column;
        }
        parent.node.children.push_back(std::move(node));
    }

    void open(char c) {
        if (!value({&c, 1})) return;
        if (last_ == Last::Keyword) {
            return fail(line_, "expected a keyword in double quotes before " + quoted(c));
        }
        if (open_.size() == kTreeDepthMax) {
            return fail(line_, "more than 64 brackets are open here");
        }
        const NodeKind kind = c == '{' ? NodeKind::Map : NodeKind::List;
        open_.push_back({{kind, line_}, "", 0});
        last_ = Last::Open;
        ++position_;
    }

    void close(char c) {
        if (open_.empty()) return fail(line_, quoted(c) + " closes nothing");
        const char bracket = bracket_of(open_.back());
        if ((bracket == '{') != (c == '}')) {
            return fail(line_, quoted(bracket) + ", opened at " +
                                   problems_.place(open_.back().node.origin) + ", is closed by " +
                                   quoted(c));
        }
        if (last_ == Last::Keyword) return fail(line_, std::string(kNoColon));
        if (last_ == Last::Colon) return fail(line_, "a value is missing before " + quoted(c));
        if (last_ == Last::Comma) problems_.note(comma_line_, "", "a comma too many");
        ConfigNode done = std::move(open_.back().node);
        open_.pop_back();
        if (done.kind == NodeKind::Map) check_keys(done, problems_);
        add(std::move(done));
        last_ = Last::Value;
        ++position_;
    }

    void comma() {
        if (open_.empty()) return fail(line_, "unexpected ','");
        if (last_ == Last::Keyword) return fail(line_, std::string(kNoColon));
        if (last_ != Last::Value) return fail(line_, "a value is missing before ','");
        last_ = Last::Comma;
        comma_line_ = line_;
        ++position_;
    }

    void colon() {
        if (last_ != Last::Value && last_ != Last::Keyword) {
            return fail(line_, "a keyword is missing before ':'");
        }
        if (last_ == Last::Value) {
            return fail(line_, "unexpected ':' (a keyword stands inside '{' and '}')");
        }
        last_ = Last::Colon;
        ++position_;
    }

    static bool is_word(char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
               c == '+' || c == '-' || c == '.' || c == '_';
    }

    static std::string quoted(char c) { return "'" + std::string(1, c) + "'"; }

    void fail(int line, const std::string& message) {
        if (ok_) problems_.error(line, "", message);
        ok_ = false;
    }

    std::string_view text_;
    ConfigProblems& problems_;
    std::size_t position_ = 0, line_start_ = 0;
    int line_ = 1;
    int comma_line_ = 0;
    Last last_ = Last::Open;
    std::vector<Open> open_;
    ConfigNode root_;
    bool ok_ = true;
};

}  // namespace

std::optional<ConfigNode> read_json(std::string_view text, ConfigProblems& problems) {
    return JsonReader(text, problems).run();
}

}  // namespace leasehold
