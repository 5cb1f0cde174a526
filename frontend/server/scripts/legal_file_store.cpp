// The legal log in files. Each batch opens its file anew, so a file may be moved away at any time.
// Several writers may share a file, as both families do by default: each batch is one append.

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

#include "events/kea/legal_files.h"
#include "server/scripts/legal_store.h"
#include "server/scripts/script_runner.h"
#include "threads/thread.h"

namespace leasehold {
namespace {

/// Returns once `text` is on disk.
Result<void> append_durably(const std::string& path, std::string text) {
    const std::string what = "cannot write " + path;
    // O_NONBLOCK keeps a FIFO of this name from blocking the thread.
    const Descriptor file(
        open(path.c_str(), O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0640));
    struct stat status{};
    if (file.number() < 0 || fstat(file.number(), &status) != 0) return system_error(what);
    if (!S_ISREG(status.st_mode)) return fail(what + ": it is not a regular file");
    // A crash or a full disk may have left half a line.
    char last = '\n';
    if (status.st_size > 0 && pread(file.number(), &last, 1, status.st_size - 1) < 0) {
        return system_error(what);
    }
    if (last != '\n') text.insert(0, "\n");
    for (std::string_view rest = text; !rest.empty();) {
        const ssize_t size = write(file.number(), rest.data(), rest.size());
        if (size < 0 && errno != EINTR) return system_error(what);
        rest.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    }
    if (fsync(file.number()) != 0) return system_error(what);
    if (status.st_size > 0) return {};
    // The name of a new file must survive a crash too. Some file systems cannot sync a folder.
    const Descriptor folder(
        open(std::filesystem::path(path).parent_path().c_str(), O_RDONLY | O_CLOEXEC));
    if (folder.number() >= 0 && fsync(folder.number()) != 0 && errno != EINVAL) {
        return system_error(what);
    }
    return {};
}

class LegalFiles : public LegalStore {
  public:
    LegalFiles(const LegalLogSettings& settings, const Log& log) : settings_(settings), log_(log) {}

    /// Writes the entries that belong in the same file as the first.
    Delivery write(std::span<const LegalEntry> entries) override {
        const LegalDate date = legal_date(entries.front().at, settings_);
        // An earlier run, or another writer, may have begun a file that covers this date.
        std::optional<LegalDate> previous = current_;
        // The other family may have rotated the file, and prerotate may have moved it away.
        const bool may_be_archived = settings_.count > 0 && !settings_.prerotate.empty();
        if (!current_ || !covers(*current_, date) || may_be_archived) {
            previous = std::max(current_, newest_file());
        }
        const bool goes_on =
            previous && covers(*previous, date) && (current_ || settings_.count > 0);
        const LegalDate start = goes_on ? *previous : date;

        std::string text;
        std::size_t count = 0;
        for (const LegalEntry& entry : entries) {
            if (!covers(start, legal_date(entry.at, settings_))) break;
            for (std::size_t i = 0; i < entry.lines.size(); ++i) {
                text += legal_line_start(entry, i, settings_) + entry.lines[i] + "\n";
            }
            ++count;
        }
        if (const auto written = append_durably(path_of(start), std::move(text)); !written) {
            return {Delivery::Kind::Away, 0,
                    written.error().message + ". Check 'path', its owner and its free space"};
        }
        if (current_ != start) {
            log_.info(LogTopic::Server, "LEGAL_LOG_STORE_OPENED", "writes to " + path_of(start));
        }
        if (previous && !goes_on && settings_.count > 0) {
            run(settings_.prerotate, *previous);
            run(settings_.postrotate, start);
        }
        current_ = start;
        return {Delivery::Kind::Done, count};
    }

  private:
    /// A late entry goes into the current file, because prerotate may have archived its own.
    bool covers(LegalDate start, LegalDate date) const {
        return settings_.count == 0 || date < end_of_legal_file(start, settings_);
    }

    std::string path_of(LegalDate start) const {
        return settings_.folder + "/" + legal_file_name(start, settings_);
    }

    std::optional<LegalDate> newest_file() const {
        std::optional<LegalDate> newest;
        std::error_code error;
        for (std::filesystem::directory_iterator each(settings_.folder, error), end;
             !error && each != end; each.increment(error)) {
            newest =
                std::max(newest, start_of_legal_file(each->path().filename().native(), settings_));
        }
        return newest;
    }

    /// The programs run in the background, since compressing a file may take long.
    void run(const std::string& program, LegalDate file) {
        constexpr ScriptLimits kLimits{seconds(3600), 4, 100};
        if (program.empty()) return;
        const auto started = try_starting_threads([&] {
            if (!programs_) programs_.emplace("legal_log", kLimits, log_);
        });
        if (!started) {
            return log_.warn(LogTopic::Server, "LEASEHOLD_SCRIPT_FAILED",
                             "legal_log: " + program + " is not run for " + path_of(file) + ": " +
                                 started.error().message);
        }
        const ProgramCall call{{program, path_of(file)}};
        programs_->add({{}, [call] { return std::vector{call}; }});
    }

    const LegalLogSettings& settings_;
    const Log& log_;
    std::optional<LegalDate> current_;  ///< the start of the file that was written last
    std::optional<ScriptRunner> programs_;
};

}  // namespace

std::unique_ptr<LegalStore> make_legal_files(const LegalLogSettings& settings, const Log& log) {
    return std::make_unique<LegalFiles>(settings, log);
}

}  // namespace leasehold
