#include "admin/import/lists/import_lists.h"

#include <sys/stat.h>

#include <functional>

#include "admin/command/command.h"
#include "admin/import/foreign_leases.h"
#include "admin/import/import_command.h"
#include "admin/import/lists/dnsmasq_leases.h"
#include "admin/import/lists/text_file.h"
#include "admin/import/lists/windows_leases.h"
#include "admin/import/lists/windows_time.h"

namespace leasehold {
namespace {

struct ListFormat {
    std::string_view server;
    std::string file;  ///< where operators find it
    std::function<Result<void>(std::string_view text, LeaseList& list)> read;
};

/// Names the server whose file this is, if it is known; else returns `otherwise`.
Error wrong_list(const AdminOptions& options, const std::string& otherwise) {
    const std::string_view source = std::string_view(options.command).substr(sizeof "import");
    // A pipe has been read to its end, and opening a named one again would wait for ever.
    struct stat found = {};
    if (stat(options.input.c_str(), &found) != 0 || !S_ISREG(found.st_mode)) return {otherwise};
    const auto file = InputFile::open(options.input);
    const std::string foreign = file ? foreign_leases(*file, source) : "";
    return {foreign.empty() ? otherwise : foreign};
}

int import_list(const ListFormat& format, const AdminOptions& options, std::ostream& out,
                std::ostream& error) {
    if (options.input.empty())
        return refuse(error, {options.command + " needs -i FILE: " + format.file});
    if (options.config_file.empty())
        return refuse(error, {options.command + " needs Leasehold's configuration (--config FILE), "
                                                "which says in which subnet an address is"});
    const auto plan = import_plan(options, out);
    if (!plan) return refuse(error, plan.error());
    const auto file = read_text_file(options.input);
    if (!file) return refuse(error, file.error());
    LeaseList list(*plan, file->written);
    if (const auto read = format.read(file->text, list); !read) {
        const std::string why = options.input + ":" + read.error().message;
        // Damaged JSON would be taken for an answer of Kea.
        const bool is_damaged = read.error().kind == Error::Kind::Damaged;
        return refuse(error, is_damaged ? Error{why} : wrong_list(options, why));
    }
    if (!list.empty()) return list.import(format.server, options, out, error);
    if (list.problems().empty())
        return refuse(error, {options.input + " holds no lease; expected " + format.file});
    const ListProblem& first = list.problems().front();
    return refuse(error, wrong_list(options, options.input + ":" + std::to_string(first.line) +
                                                 ": " + first.what + "; nothing was imported"));
}

}  // namespace

int import_dnsmasq_leases(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto read = [](std::string_view text, LeaseList& list) -> Result<void> {
        read_dnsmasq_leases(text, list);
        return {};
    };
    return import_list(
        {"dnsmasq", "dnsmasq's lease file, such as /var/lib/misc/dnsmasq.leases", read}, options,
        out, error);
}

int import_windows_leases(const AdminOptions& options, std::ostream& out, std::ostream& error) {
    const auto offset = read_utc_offset(options.source.utc_offset);
    if (!offset && !options.source.utc_offset.empty())
        return refuse(error, {"--from-utc-offset: expected an offset such as +01:00 or -05:00, "
                              "got '" +
                              options.source.utc_offset + "'"});
    const auto read = [&](std::string_view text, LeaseList& list) {
        return read_windows_leases(text, offset, list);
    };
    return import_list(
        {"Windows", "the output of Export-DhcpServer -Leases or Get-DhcpServerv4Lease", read},
        options, out, error);
}

}  // namespace leasehold
