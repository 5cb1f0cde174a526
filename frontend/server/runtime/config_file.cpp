#include "server/runtime/config_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "config/document/text.h"
#include "control/envelope.h"
#include "threads/descriptor.h"

namespace leasehold {

namespace {

/// The mode of a new file, which may contain passwords.
constexpr mode_t kNewFileMode = 0640;

bool write_all(int file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = write(file, text.data(), text.size());
        if (written < 0 && errno != EINTR) return false;
        if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
    }
    return fsync(file) == 0;
}

/// Whether the file is formatted as a command writes it. If not, it was edited by hand, and may
/// have comments that its author wants back.
bool is_written_by_command(const std::string& path) {
    const auto text = read_file(path);
    if (!text) return false;
    const Json document = Json::parse(*text, nullptr, false);
    return !document.is_discarded() && *text == file_text(document);
}

/// A rename is durable only after its folder is synced.
void sync_folder(const std::filesystem::path& folder) {
    const Descriptor opened(open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_DIRECTORY));
    if (opened.number() >= 0) (void)fsync(opened.number());
}

/// Returns advice for a write error. The packaged service and the containers of docker-compose.yml
/// have read-only access to their configuration.
std::string remedy(int error, const std::string& folder) {
    const std::string user = "writable for the user " + std::to_string(geteuid());
    if (error == EROFS) {
        return ": in a container, mount the folder " + folder +
               " so that it can be written. For a service of systemd, run systemctl edit "
               "leasehold, and write below [Service]: ReadWritePaths=" +
               folder + ". Then make the folder " + user + ", and restart";
    }
    if (error == EACCES) return ": make the folder " + folder + " " + user;
    return "";
}

}  // namespace

Result<std::string> read_file(const std::string& path) {
    constexpr std::size_t kPart = 1U << 20U;
    // The size of a pipe is unknown.
    std::error_code unknown;
    const auto whole = std::filesystem::file_size(path, unknown);
    if (!unknown && whole > kSourceSizeMax) return fail(path + " " + std::string(kSourceTooLarge));
    errno = 0;
    std::ifstream file(path, std::ios::binary);
    std::string text;
    while (file) {
        const std::size_t size = text.size();
        // Refuse an oversized file before all of it is in memory.
        if (size > kSourceSizeMax) return fail(path + " " + std::string(kSourceTooLarge));
        text.resize(size + kPart);
        file.read(text.data() + size, kPart);
        text.resize(size + static_cast<std::size_t>(file.gcount()));
    }
    if (!file.eof()) {
        return fail("cannot read " + path + ": " + std::generic_category().message(errno));
    }
    return text;
}

Result<void> replace_file(const std::string& path, std::string_view text) {
    std::error_code missing;
    // Replace the target of a symbolic link, and not the link.
    const std::filesystem::path found = std::filesystem::canonical(path, missing);
    const std::string name = missing ? path : found.string();
    const std::string what = "cannot write " + name;
    struct stat old{};
    const bool exists = stat(name.c_str(), &old) == 0;
    std::string next = name + ".XXXXXX";
    const Descriptor file(mkstemp(next.data()));
    if (file.number() < 0) {
        const int error = errno;
        const std::filesystem::path folder = std::filesystem::path(name).parent_path();
        return fail(what + ": " + std::generic_category().message(error) +
                    remedy(error, folder.empty() ? "." : folder.string()));
    }
    const auto give_up = [&] {
        const auto why = system_error(what);
        unlink(next.c_str());
        return why;
    };
    if (!write_all(file.number(), text)) return give_up();
    if (exists && fchown(file.number(), old.st_uid, old.st_gid) != 0) return give_up();
    if (fchmod(file.number(), exists ? old.st_mode & 07777 : kNewFileMode) != 0) return give_up();
    const std::string before = name + "~";
    if (exists && !is_written_by_command(name)) {
        unlink(before.c_str());
        if (link(name.c_str(), before.c_str()) != 0) return give_up();
    }
    if (std::rename(next.c_str(), name.c_str()) != 0) return give_up();
    sync_folder(std::filesystem::path(name).parent_path());
    return {};
}

}  // namespace leasehold
