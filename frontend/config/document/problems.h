#pragma once
// Collects the errors and notes that are found while a configuration is read, and translates the
// origin of each into the user's file and line.

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/document/origins.h"
#include "config/document/problem.h"

namespace leasehold {

class ConfigProblems {
  public:
    explicit ConfigProblems(std::string file) : origins_(std::move(file)) {}
    explicit ConfigProblems(Origins origins) : origins_(std::move(origins)) {}

    Origins& origins() { return origins_; }
    /// Keeps these secrets (secrets.h) out of all later messages. They must stay valid until then.
    void hide(std::vector<std::string_view> secrets) { secrets_ = std::move(secrets); }

    /// A repeated error is reported once. Every subnet may inherit the same wrong global value.
    /// `other_place` is the place() that the message names, if that may be an object.
    void error(Origin origin, const std::string& path, const std::string& message,
               const std::string& other_place = "");
    bool has_error_at(Origin origin, const std::string& path) const;
    void note(Origin origin, const std::string& path, const std::string& message);
    /// A note about a protection that the configuration asks for and does not get.
    void warn(Origin origin, const std::string& path, const std::string& message);
    /// Adds only the first note on each topic.
    void note_once(const std::string& topic, Origin origin, const std::string& path,
                   const std::string& message);
    /// Adds the errors and notes of a file that was read separately.
    void append(ConfigProblems other);

    /// "kea-dhcp4.conf:12", for messages that point at a second place.
    std::string place(Origin origin) const;
    /// The configuration's main file.
    const std::string& file() const { return origins_.files().front(); }
    bool ok() const { return errors_.empty(); }
    /// Both are ordered by file and line.
    std::vector<ConfigProblem> take_errors();
    std::vector<ConfigProblem> take_notes();

  private:
    ConfigProblem problem(Origin origin, const std::string& path, const std::string& message) const;

    Origins origins_;
    std::vector<std::string_view> secrets_;
    std::vector<ConfigProblem> errors_;
    std::vector<ConfigProblem> notes_;
    std::set<std::string> topics_;
    std::set<std::string> error_places_;  ///< file, line and path of each error
};

}  // namespace leasehold
