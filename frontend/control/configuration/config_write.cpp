// Where configurations are kept: config-write, config-backend-pull.
#include <filesystem>

#include "config/document/tree.h"
#include "config/document/tree_json.h"
#include "config/objects/merge.h"
#include "config/written.h"
#include "control/command.h"
#include "domain/settings/process_settings.h"
#include "store/revisions/history.h"

namespace leasehold {
namespace {

using Path = std::filesystem::path;

/// As in Kea 3, the file must be in the folder of the file that was loaded.
Result<std::string> path_in(const Json& arguments, const Path& loaded) {
    if (arguments.is_null()) return loaded.string();
    if (!arguments.is_object()) return fail("Argument must be a map");
    const auto filename = arguments.find("filename");
    if (filename == arguments.end()) return loaded.string();
    if (!filename->is_string()) return fail("passed parameter 'filename' is not a string");
    const std::string name = filename->get<std::string>();
    if (name.empty()) return loaded.string();
    Path wanted(name);
    if (wanted.parent_path().empty()) wanted = loaded.parent_path() / wanted;
    const std::string refused = "not allowed to write config into " + name + ": ";
    if (!wanted.has_filename() || wanted.filename() == "." || wanted.filename() == "..") {
        return fail(refused + "the name of a file is missing");
    }
    if (wanted.parent_path() != loaded.parent_path()) {
        return fail(refused + "the file must be in the same directory as the config file (" +
                    loaded.string() + ")");
    }
    return wanted.string();
}

/// Lists the sections of a file that `document` lacks, such as those of Kea's other programs.
std::string others_in(const std::string& text, const std::string& path, const ReadFile& read_file,
                      const Json& document) {
    ConfigProblems ignored(path);
    const auto source = read_source(text, path, read_file, ignored);
    const auto root = source ? read_tree(*source, ignored) : std::nullopt;
    std::string others;
    for (const std::string& key : root ? root->keys : std::vector<std::string>()) {
        if (!document.contains(key)) others += (others.empty() ? "'" : ", '") + key + "'";
    }
    return others;
}

CommandAnswer config_write(const CommandContext& context) {
    const Json& arguments = context.arguments;
    ControlledFrontend& frontend = context.frontend();
    const auto path = path_in(arguments, frontend.config_file());
    if (!path) return failed(path.error().message);
    const MergedFrom* const from = context.served.merged_from.get();
    // Stork sends config-write after each change, and the file may be read-only.
    if (from != nullptr && !from->file_is_edited && *path == frontend.config_file()) {
        return {CommandResult::Done,
                "Nothing to write: all changes are in the configuration database.",
                {{"size", 0}, {"filename", *path}}};
    }
    if (frontend.config_file().empty()) {
        return failed(
            "this frontend was started with --database, and has no file for its own settings: to "
            "keep them, start it with -c FILE");
    }
    if (const auto free = frontend.may_write_configuration(*path); !free) {
        return failed("not allowed to write config: " + free.error().message +
                      ": name another file by 'filename'");
    }
    const Json document =
        json_of(from != nullptr ? from->file->root : context.served.written->root());
    const ReadFile read_file = [&](const std::string& name) { return frontend.read_file(name); };
    if (const auto old = read_file(*path)) {
        const std::string others = others_in(*old, *path, read_file, document);
        if (!others.empty()) {
            return failed(*path + " also has " + others +
                          ", which would be lost: name another file by 'filename'");
        }
    }
    if (context.is_dry_run()) return dry_run_answer("write the configuration to " + *path);
    const std::string text = file_text(document);
    const auto written = frontend.write_file(*path, text);
    if (!written) return failed("Error during config-write: " + written.error().message);
    return {CommandResult::Done,
            "Configuration written to " + *path + " successful",
            {{"size", text.size()}, {"filename", *path}}};
}

CommandAnswer backend_pull(const CommandContext& context) {
    if (!context.served.process->config_control) {
        return {CommandResult::Empty, "No config backend.", nullptr};
    }
    // The row cannot ask for this role, because the answer above is released for every user.
    if (context.caller.role < Role::Operator) {
        return failed("'config-backend-pull' needs the role operator, and you have read-only");
    }
    const std::string failure = "On demand configuration update failed: ";
    RevisionTopic* const revisions = context.frontend().revisions();
    if (revisions == nullptr || context.served.merged_from == nullptr) {
        return failed(failure + "this frontend still waits for its first revision");
    }
    const auto newest = read_state(revisions->store(), context.served.merged_from->state);
    if (!newest) return failed(failure + newest.error().message);
    if (context.is_dry_run())
        return dry_run_answer("switch to revision " + std::to_string((*newest)->revision.number));
    const auto followed = revisions->follow(*newest);
    if (!followed) return failed(failure + followed.error().message);
    return {CommandResult::Done, "On demand configuration update successful.", nullptr};
}

constexpr CommandRow kConfigWrite[] = {
    {"config-backend-pull",
     "switches to the newest revision; where config-control is on, it refuses read-only users",
     backend_pull, CommandFamily::Any, Role::ReadOnly, RunsOn::ConfigThread, takes("dry-run")},
    {"config-write", "saves the configuration in use to its file, or to `filename` beside it",
     config_write, CommandFamily::Any, Role::Admin, RunsOn::ConfigThread,
     takes("dry-run filename")},
};

}  // namespace

std::span<const CommandRow> config_write_rows() { return kConfigWrite; }

}  // namespace leasehold
