#pragma once
// Where the nodes of a configuration come from. A node holds only a number, its Origin; this table
// turns the number into a file and a line, or into the name of another source, such as a command.

#include <cstddef>
#include <string>
#include <vector>

namespace leasehold {

/// Positive: a line of the text with all its includes spliced in (text.h). Zero: the configuration
/// as a whole. Negative: a source from Origins::add().
using Origin = int;

/// Where one line of the spliced text comes from.
struct LineOrigin {
    std::size_t file = 0;  ///< an index into the files of Origins::set_lines()
    int line = 0;          ///< from 1
};

class Origins {
  public:
    struct Place {
        std::string source;  ///< usually a file's name
        int line = 0;        ///< from 1; 0: the source as a whole
        bool is_object = false;
    };

    /// `file` is the configuration's main file.
    explicit Origins(std::string file) : files_{std::move(file)} {}

    /// Origin n is now lines[n - 1]. `files` begins with the main file.
    void set_lines(std::vector<std::string> files, std::vector<LineOrigin> lines);
    /// The origin for nodes from a source without lines. The same name gives the same origin.
    Origin add(const std::string& source);
    /// A new origin for an object from the database, in constant time.
    Origin add_object(std::string name);

    Place place_of(Origin origin) const;
    /// The main file, then the included files in the order in which they were read.
    const std::vector<std::string>& files() const { return files_; }

  private:
    std::vector<std::string> files_;
    std::vector<Place> other_sources_;
    std::vector<LineOrigin> lines_;
};

}  // namespace leasehold
