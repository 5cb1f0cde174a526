#include "admin/command/output_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>

namespace leasehold {
namespace {

/// /dev/stdout and similar names lead to whatever the shell has opened.
bool is_descriptor(std::string_view path) {
    return path == "/dev/stdout" || path.starts_with("/dev/fd/") || path.starts_with("/proc/");
}

// These return 0 or an errno.

int write_whole_text(int file, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = write(file, text.data(), text.size());
        if (written < 0 && errno != EINTR) return errno;
        if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
    }
    return 0;
}

int close_after(int file, int error) { return close(file) != 0 && error == 0 ? errno : error; }

int write_stream(const std::string& path, std::string_view text) {
    const int file = open(path.c_str(), O_WRONLY | O_TRUNC | O_CLOEXEC);
    return file < 0 ? errno : close_after(file, write_whole_text(file, text));
}

/// Reserves the space first, so that a full disk leaves the old content.
int overwrite_in_place(const std::string& path, std::string_view text) {
    const int file = open(path.c_str(), O_WRONLY | O_CLOEXEC);
    if (file < 0) return errno;
    const auto size = static_cast<off_t>(text.size());
    int error = fallocate(file, FALLOC_FL_KEEP_SIZE, 0, size) != 0 && errno == ENOSPC ? ENOSPC : 0;
    if (error == 0) error = write_whole_text(file, text);
    if (error == 0 && (ftruncate(file, size) != 0 || fsync(file) != 0)) error = errno;
    return close_after(file, error);
}

/// `old` is nullptr if there is no such file yet.
int write_and_rename(const std::string& path, std::string_view text, const struct stat* old) {
    const std::string part = path + "." + std::to_string(getpid()) + ".part";
    unlink(part.c_str());  // of a process that was interrupted
    const int file =
        open(part.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, old == nullptr ? 0666 : 0600);
    if (file < 0) return errno;
    int error = write_whole_text(file, text);
    if (error == 0 && old != nullptr &&
        (fchown(file, old->st_uid, old->st_gid) != 0 || fchmod(file, old->st_mode & 07777) != 0)) {
        error = errno;
    }
    if (error == 0 && fsync(file) != 0) error = errno;
    error = close_after(file, error);
    if (error == 0 && std::rename(part.c_str(), path.c_str()) != 0) error = errno;
    if (error != 0) unlink(part.c_str());
    return error;
}

int replace_regular_file(const std::string& path, std::string_view text) {
    struct stat old{};
    if (stat(path.c_str(), &old) != 0) return write_and_rename(path, text, nullptr);
    if (access(path.c_str(), W_OK) != 0) return errno;
    // A new file would have neither the other names nor the access list of this one.
    if (old.st_nlink > 1 || getxattr(path.c_str(), "system.posix_acl_access", nullptr, 0) > 0) {
        return overwrite_in_place(path, text);
    }
    const int error = write_and_rename(path, text, &old);
    // The folder or the file is another user's, or the file is mounted into a container.
    const bool is_fixed = error == EACCES || error == EPERM || error == EROFS || error == EBUSY;
    return is_fixed ? overwrite_in_place(path, text) : error;
}

}  // namespace

Result<OutputTarget> output_target(const std::string& output) {
    if (is_descriptor(output)) return OutputTarget{output, true};
    std::error_code missing, failed;
    const auto status = std::filesystem::status(output, missing);
    if (std::filesystem::exists(status) && !std::filesystem::is_regular_file(status)) {
        if (std::filesystem::is_directory(status))
            return fail(output + " is a folder: name the file to write in it (-o)");
        return OutputTarget{output, true};
    }
    std::filesystem::path path = output;
    if (std::filesystem::exists(status)) path = std::filesystem::canonical(path, failed);
    // A link to a file that does not exist yet. The kernel follows at most 40 links.
    for (int links = 0; links < 40 && !failed && std::filesystem::is_symlink(path, missing);
         ++links) {
        path = path.parent_path() / std::filesystem::read_symlink(path, failed);
    }
    if (failed) return fail("cannot write " + output + ": " + failed.message());
    const auto folder = path.parent_path();
    if (!folder.empty() && !std::filesystem::is_directory(folder, failed))
        return fail("cannot write " + output + ": there is no folder " + folder.string() +
                    "; make it, or name another file (-o)");
    return OutputTarget{path.string(), false};
}

Result<void> write_output_file(const std::string& output, std::string_view text) {
    const auto target = output_target(output);
    if (!target) return std::unexpected(target.error());
    const int error = (target->streams ? write_stream : replace_regular_file)(target->path, text);
    if (error == 0) return {};
    return fail("cannot write the file " + output + ": " + std::generic_category().message(error));
}

}  // namespace leasehold
