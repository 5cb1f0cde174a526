#pragma once
// The schema's number, by which releases and databases say whether they fit. Steps expand first and
// contract later. A new folder in migrations/ is a new row; rows never change after a release.

#include <array>

namespace leasehold {

struct SchemaStep {
    int version;  ///< the folder's number
    /// From the moment the step begins, frontends whose own schema number is lower must not run on
    /// it. A step that only adds keeps the number of the step before.
    int oldest_compatible;
};

inline constexpr std::array kSchemaSteps = {
    SchemaStep{1, 1},  SchemaStep{2, 1},  SchemaStep{3, 1},  SchemaStep{4, 1},  SchemaStep{5, 1},
    SchemaStep{6, 1},  SchemaStep{7, 1},  SchemaStep{8, 1},  SchemaStep{9, 1},  SchemaStep{10, 1},
    SchemaStep{11, 1}, SchemaStep{12, 1}, SchemaStep{13, 1}, SchemaStep{14, 1}, SchemaStep{15, 1},
    SchemaStep{16, 1}, SchemaStep{17, 1}, SchemaStep{18, 1}, SchemaStep{19, 1}, SchemaStep{20, 1},
    SchemaStep{21, 1}, SchemaStep{22, 1}, SchemaStep{23, 1},
};

/// What this release knows, and needs.
inline constexpr int kSchemaVersion = kSchemaSteps.back().version;

}  // namespace leasehold
