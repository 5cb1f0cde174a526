// Stands in for libFuzzer: gives a fuzz target each file that is named, and each file in a folder
// that is named. A target that finds a fault stops the program.

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <vector>

// NOLINTBEGIN(readability-identifier-naming)
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

/// Custom mutators refer to it. A replay mutates nothing.
extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t*, std::size_t size, std::size_t) {
    return size;
}
// NOLINTEND(readability-identifier-naming)

int main(int argc, char** argv) {
    namespace fs = std::filesystem;
    std::vector<fs::path> files;
    for (int i = 1; i < argc; ++i) {
        if (!fs::is_directory(argv[i])) {
            files.emplace_back(argv[i]);
            continue;
        }
        for (const auto& entry : fs::recursive_directory_iterator(argv[i])) {
            if (entry.is_regular_file()) files.push_back(entry.path());
        }
    }
    if (files.empty()) {
        std::fprintf(stderr, "no input to replay; usage: %s FILE_OR_FOLDER...\n", argv[0]);
        return 1;
    }
    std::ranges::sort(files);
    for (const fs::path& path : files) {
        std::ifstream file(path, std::ios::binary);
        std::fprintf(stderr, "%s %s\n", file ? "replaying" : "cannot read", path.c_str());
        if (!file) return 1;
        std::vector<std::uint8_t> input(std::istreambuf_iterator<char>(file), {});
        input.reserve(1);  // libFuzzer never passes a null pointer
        LLVMFuzzerTestOneInput(input.data(), input.size());
    }
    std::printf("%zu inputs replayed\n", files.size());
    return 0;
}
