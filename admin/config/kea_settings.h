#pragma once
// Translates single rows of Kea's configuration tables into Kea's JSON. A column that is NULL gives
// no keyword, so the setting is still inherited.

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "admin/import/kea/kea_tables.h"
#include "codec/family.h"
#include "config/keywords/keywords.h"

namespace leasehold {

/// Removes a column and returns its text, which is empty for NULL.
std::string take_column(KeaRecord& row, std::string_view column);

class KeaSettings {
  public:
    explicit KeaSettings(Family family) : family_(family) {}

    // In each of these, `where` names the row's object for messages.
    /// Each column becomes the keyword of this scope with the same name. The caller must first
    /// remove the columns that only link tables.
    nlohmann::json settings(const KeaRecord& row, Scope scope, const std::string& where);
    nlohmann::json pool(KeaRecord row, const std::string& where);
    nlohmann::json pd_pool(KeaRecord row, const std::string& where);
    nlohmann::json definition(KeaRecord row, const std::string& where);
    nlohmann::json option(KeaRecord row, const std::string& where);
    /// The value of a global parameter, in the type that its row names.
    nlohmann::json global(KeaRecord row, const std::string& where);

    /// Records a setting that is not imported.
    void leave_out(const std::string& what, const std::string& why);
    const std::vector<std::string>& left_out() const { return left_out_; }
    /// The first value that could not be read.
    const std::optional<Error>& error() const { return error_; }

  private:
    /// Null: the value asks for nothing.
    nlohmann::json value_of(const std::string& column, const std::string& text,
                            const Keyword& keyword, const std::string& where);
    nlohmann::json typed(ValueType type, const std::string& text, const std::string& where);
    nlohmann::json unreadable(const std::string& where, const std::string& expected);

    Family family_;
    std::vector<std::string> left_out_;
    std::optional<Error> error_;
};

}  // namespace leasehold
