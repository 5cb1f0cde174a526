#include "admin/import/input_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <system_error>
#include <vector>

namespace leasehold {
namespace {

constexpr std::size_t kBuffer = 1 << 18;
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

std::shared_ptr<const int> owned(int descriptor) {
    return {new int(descriptor), [](const int* it) {
                if (*it >= 0) close(*it);
                delete it;
            }};
}

std::unexpected<Error> cannot(const std::string& what) {
    return fail("cannot " + what + ": " + std::generic_category().message(errno));
}

/// A file without a name, which ends with its descriptor.
Result<std::shared_ptr<const int>> temporary_file() {
    const char* given = std::getenv("TMPDIR");
    const std::string folder = given == nullptr || *given == '\0' ? "/tmp" : given;
    std::string name = folder + "/leasehold-admin.XXXXXX";
    auto file = owned(mkostemp(name.data(), O_CLOEXEC));
    if (*file < 0) return cannot("make a temporary file in " + folder + " (TMPDIR)");
    unlink(name.c_str());
    return file;
}

Result<std::shared_ptr<const int>> copied(int from, const std::string& path) {
    auto file = temporary_file();
    if (!file) return file;
    std::vector<char> buffer(kBuffer);
    for (;;) {
        const ssize_t got = read(from, buffer.data(), buffer.size());
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return cannot("read " + path);
        if (got == 0) return file;
        for (ssize_t done = 0; done < got;) {
            const ssize_t put =
                write(**file, buffer.data() + done, static_cast<std::size_t>(got - done));
            if (put < 0 && errno != EINTR) return cannot("copy " + path + " to a temporary file");
            done += put < 0 ? 0 : put;
        }
    }
}

Result<void> check_form(const InputFile& file) {
    const auto start = file.read(0, kBuffer);
    if (!start) return std::unexpected(start.error());
    if (start->starts_with("\x1f\x8b"))
        return fail(file.path() + " is compressed: zcat " + file.path() +
                    " | leasehold-admin … -i /dev/stdin");
    if (start->starts_with("\xff\xfe") || start->starts_with("\xfe\xff"))
        return fail(file.path() + " is UTF-16, which Windows calls Unicode: save it as UTF-8");
    if (start->find('\r') != start->npos && start->find('\n') == start->npos)
        return fail("the lines of " + file.path() +
                    " end with a CR alone: save it with the line ends of Unix");
    return {};
}

}  // namespace

Result<InputFile> InputFile::open(const std::string& path) {
    InputFile file;
    file.path_ = path;
    file.descriptor_ = owned(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    struct stat found = {};
    if (*file.descriptor_ < 0 || fstat(*file.descriptor_, &found) != 0)
        return cannot("read the file " + path);
    if (S_ISDIR(found.st_mode)) return fail(path + " is a folder: name the file in it");
    if (!S_ISREG(found.st_mode)) {
        auto copy = copied(*file.descriptor_, path);
        if (!copy) return std::unexpected(copy.error());
        file.descriptor_ = std::move(*copy);
        if (fstat(*file.descriptor_, &found) != 0) return cannot("read the copy of " + path);
    }
    file.size_ = static_cast<std::uint64_t>(found.st_size);
    if (auto fine = check_form(file); !fine) return std::unexpected(fine.error());
    return file;
}

Result<std::string> InputFile::read(std::uint64_t offset, std::size_t size) const {
    std::string octets(size, '\0');
    std::size_t done = 0;
    while (done < size) {
        const ssize_t got = pread(*descriptor_, octets.data() + done, size - done,
                                  static_cast<off_t>(offset + done));
        if (got < 0 && errno == EINTR) continue;
        if (got < 0) return cannot("read the file " + path_);
        if (got == 0) break;
        done += static_cast<std::size_t>(got);
    }
    octets.resize(done);
    return octets;
}

void FileLineReader::append(std::string_view part) {
    const std::size_t room = kLineMax - text_.size();
    too_long_ = too_long_ || part.size() > room;
    text_.append(part.substr(0, room));
}

Result<bool> FileLineReader::next() {
    text_.clear();
    too_long_ = false;
    offset_ = end();
    for (;;) {
        if (at_ == buffer_.size()) {
            buffer_offset_ += buffer_.size();
            at_ = 0;
            auto more = file_.read(buffer_offset_, buffer_max_);
            if (!more) return std::unexpected(more.error());
            buffer_ = std::move(*more);
            if (buffer_.empty()) break;
        }
        const std::string_view rest = std::string_view(buffer_).substr(at_);
        const std::size_t size = rest.find('\n');
        append(rest.substr(0, size));
        at_ += size == rest.npos ? rest.size() : size + 1;
        if (size != rest.npos) break;
    }
    if (end() == offset_) return false;
    if (++number_ == 1 && text_.starts_with(kByteOrderMark)) {
        text_.erase(0, kByteOrderMark.size());
        offset_ += kByteOrderMark.size();
    }
    return true;
}

}  // namespace leasehold
