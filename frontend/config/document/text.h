#pragma once
// The text of a configuration before it is parsed: Kea's comments blanked byte for byte (so that
// lines stay where they are), included files spliced in. Reads files, keeps nothing.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/document/problem.h"
#include "config/document/problems.h"

namespace leasehold {

/// Of a configuration with all that it includes, in bytes.
constexpr std::size_t kSourceSizeMax = 64U << 20U;
constexpr std::string_view kSourceTooLarge =
    "is larger than 64 MiB, the most that a configuration may have with its included files";

struct SourceText {
    std::string text;
    /// JSON as Kea writes it: its first character is a bracket. Otherwise YAML.
    bool json = false;
};

/// The path of a file that `file` names. A relative name is in the folder of `file`.
std::string beside(const std::string& file, std::string_view name);

/// Why a file's content cannot be read as a text at all, and what to do. "": it can.
std::string_view unreadable(std::string_view content);

/// The spliced text; tells `problems` where its lines come from. nullopt: `problems` says why.
std::optional<SourceText> read_source(std::string_view text, const std::string& file,
                                      const ReadFile& read_file, ConfigProblems& problems);

/// comment = "#" … line end | "//" … line end | "/*" … "*/", none of them inside a string: blanked,
/// as tabs are. Returns the line of a "/*" that is never closed, or 0.
int blank_comments(std::string& text);

}  // namespace leasehold
