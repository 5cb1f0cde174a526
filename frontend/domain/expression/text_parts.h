#pragma once
// Evaluates a text expression in parts, so that a caller can tell the operator's own text from
// whatever a client may have sent. Pure.

#include <optional>
#include <string>
#include <vector>

#include "domain/expression.h"

namespace leasehold {

struct TextPart {
    std::string text;
    /// The expression spells it out, inside nothing but concatenations and branches of ifelse.
    bool is_literal = false;
};

/// Together the parts are the result of evaluate_text(). Nothing: an evaluation error.
std::optional<std::vector<TextPart>> evaluate_parts(const Expression& expression,
                                                    const ExpressionInput& input);

}  // namespace leasehold
