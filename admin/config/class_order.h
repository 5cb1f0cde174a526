#pragma once
// Fits the order of one file's classes into the single order that all server tags share.

#include <string>
#include <vector>

#include "config/objects/draft.h"

namespace leasehold {

/// The names of the family's classes, in the order in which frontends evaluate them.
std::vector<std::string> ordered_classes(const ConfigObjects& objects, Family family);

/// `stored` with the classes of `file` in the file's order. The other classes keep their places. A
/// new class goes as far to the front as the file allows if `early` is set, else as far to the end.
std::vector<std::string> fit_class_order(const std::vector<std::string>& stored,
                                         const std::vector<std::string>& file, bool early);

/// Updates the order after the import of a file for `tag` has edited the classes in `draft`.
/// Returns the other tags whose own classes change their order by it.
Tags update_class_order(Draft& draft, const ConfigObjects& before, Family family,
                        const std::vector<std::string>& file, const std::string& tag);

}  // namespace leasehold
