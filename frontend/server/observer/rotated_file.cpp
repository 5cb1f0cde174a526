#include "server/observer/rotated_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <system_error>

#include "store/private_file.h"

namespace leasehold {

namespace {

/// Kea takes every other size but 0 for this one.
constexpr std::uint64_t kSizeLeast = 204800;
constexpr mode_t kMode = 0640;

/// False for a pipe, and for a name such as /dev/stdout, even if it leads to a regular file.
bool is_plain_file(const std::string& path) {
    const bool is_device = path.starts_with("/dev/") && !path.starts_with("/dev/shm/");
    struct stat found{};
    return !is_device && !path.starts_with("/proc/") && stat(path.c_str(), &found) == 0 &&
           S_ISREG(found.st_mode);
}

Descriptor open_file(const std::string& path) {
    struct stat found{};
    // A named pipe opened for reading, too, needs no reader to be there, now or later.
    const bool pipe = stat(path.c_str(), &found) == 0 && S_ISFIFO(found.st_mode);
    Descriptor file(
        open(path.c_str(), (pipe ? O_RDWR : O_WRONLY) | O_APPEND | O_CREAT | O_CLOEXEC, kMode));
    if (file.number() >= 0 && fstat(file.number(), &found) == 0 && S_ISREG(found.st_mode) &&
        (found.st_mode & S_IRWXO) != 0) {
        // It is from somebody who was less careful with names and addresses.
        fchmod(file.number(), found.st_mode & (S_IRWXU | S_IRWXG));
    }
    return file;
}

}  // namespace

Result<std::unique_ptr<LogTarget>> RotatedFile::open(const LogOutputConfig& config) {
    // A start by hand must not leave a file that the service cannot write.
    if (geteuid() == 0) (void)make_private_file(config.output);
    Descriptor file = open_file(config.output);
    if (file.number() < 0) return fail(std::generic_category().message(errno));
    return std::unique_ptr<LogTarget>(new RotatedFile(config, std::move(file)));
}

RotatedFile::RotatedFile(const LogOutputConfig& config, Descriptor file)
    : path_(config.output),
      size_max_(config.size_max == 0 || !is_plain_file(config.output)
                    ? kNever
                    : std::max<std::uint64_t>(config.size_max, kSizeLeast)),
      versions_max_(std::max(config.versions_max, 1U)),
      file_(std::move(file)),
      limit_(size_max_) {}

std::size_t RotatedFile::write(const LogLines& lines, std::size_t first, std::size_t last) {
    if (size_max_ == kNever) return writer_.write(file_.number(), lines, first, last);
    std::size_t lost = 0;
    while (first < last) {
        look_at_size();
        std::size_t end = fitting(lines, first, last);
        if (end == first && size_ > 0) {
            // Where it cannot be renamed (the folder is another's) it grows rather than lose all.
            limit_ = rotate() ? size_max_ : size_ + size_max_;
            end = fitting(lines, first, last);
        }
        end = std::max(end, first + 1);  // a line longer than a whole file
        lost += writer_.write(file_.number(), lines, first, end);
        first = end;
    }
    return lost;
}

std::size_t RotatedFile::fitting(const LogLines& lines, std::size_t first, std::size_t last) const {
    std::size_t end = first;
    while (end < last && size_ + lines.text(first, end + 1).size() <= limit_) ++end;
    return end;
}

/// Others may write to it, or cut it.
void RotatedFile::look_at_size() {
    struct stat found{};
    if (fstat(file_.number(), &found) == 0) size_ = static_cast<std::uint64_t>(found.st_size);
}

std::string RotatedFile::version(std::uint32_t number) const {
    return path_ + "." + std::to_string(number);
}

bool RotatedFile::rotate() {
    struct stat ours{}, found{};
    // Whoever else writes to this file waits, and finds another one in its place.
    flock(file_.number(), LOCK_EX);
    if (fstat(file_.number(), &ours) != 0) return false;
    const bool there = stat(path_.c_str(), &found) == 0;
    if (there && found.st_ino == ours.st_ino && found.st_dev == ours.st_dev) {
        std::uint32_t free = 1;
        while (free < versions_max_ && stat(version(free).c_str(), &found) == 0) ++free;
        for (; free > 1; --free) std::rename(version(free - 1).c_str(), version(free).c_str());
        if (std::rename(path_.c_str(), version(1).c_str()) != 0) {
            flock(file_.number(), LOCK_UN);
            return false;
        }
    }
    Descriptor next = open_file(path_);
    if (next.number() < 0) {
        flock(file_.number(), LOCK_UN);
        return false;
    }
    // Whoever could read the old one can read the new one.
    (void)!fchown(next.number(), ours.st_uid, ours.st_gid);
    fchmod(next.number(), ours.st_mode & (S_IRWXU | S_IRWXG));
    file_ = std::move(next);
    look_at_size();
    return true;
}

}  // namespace leasehold
