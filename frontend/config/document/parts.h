#pragma once
// Finds the parts of a configuration in its JSON text.

#include <string_view>

#include "codec/family.h"
#include "domain/document_parts.h"

namespace leasehold {

/// `document`: from json_document(), so it is well formed and has no blanks between its values.
DocumentParts find_parts(std::string_view document, Family family);

}  // namespace leasehold
