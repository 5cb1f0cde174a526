// Reads what ConvertTo-Json makes of leases: one object, or a list of them.
#include <nlohmann/json.hpp>

#include "admin/import/lists/windows_records.h"
#include "base/text.h"

namespace leasehold {
namespace {

/// Keeps the plain members of each lease, and nothing of the tree around them.
class WindowsJson final : public nlohmann::json::json_sax_t {
  public:
    explicit WindowsJson(const TakeWindowsRecord& take) : take_(take) {}

    const std::string& refusal() const { return refusal_; }

    bool null() override { return true; }
    bool boolean(bool) override { return true; }
    bool number_integer(std::int64_t number) override { return keep(std::to_string(number)); }
    bool number_unsigned(std::uint64_t number) override { return keep(std::to_string(number)); }
    bool number_float(double, const std::string&) override { return true; }
    bool binary(binary_t&) override { return true; }
    bool string(std::string& text) override { return keep(text); }
    bool start_array(std::size_t) override { return true; }
    bool end_array() override { return true; }

    bool start_object(std::size_t) override {
        if (++depth_ == 1) record_ = {++objects_, {}};
        return true;
    }
    bool key(std::string& name) override {
        (depth_ == 1 ? member_ : inner_) = lower_case(name);
        return true;
    }
    bool end_object() override {
        if (depth_-- == 1) take_(std::move(record_));
        return true;
    }
    bool parse_error(std::size_t position, const std::string&,
                     const nlohmann::json::exception&) override {
        refusal_ = std::to_string(objects_) + ": the JSON is damaged at octet " +
                   std::to_string(position) + ": export it again";
        return false;
    }

  private:
    /// An address is an object, whose text is one of its members. So is a date, in some versions.
    bool keep(const std::string& text) {
        const bool is_its_text = inner_ == "ipaddresstostring" || inner_ == "value";
        if (depth_ == 1 || (depth_ == 2 && is_its_text)) record_.fields.emplace(member_, text);
        return true;
    }

    const TakeWindowsRecord& take_;
    std::size_t depth_ = 0, objects_ = 0;
    WindowsRecord record_;
    std::string member_, inner_, refusal_;
};

}  // namespace

Result<void> read_windows_json(std::string_view text, const TakeWindowsRecord& take) {
    WindowsJson reader(take);
    if (nlohmann::json::sax_parse(text, &reader)) return {};
    return fail(reader.refusal(), Error::Kind::Damaged);
}

}  // namespace leasehold
