#pragma once
// The files of the web page, which frontend/page/page.cmake compiles into the program.

#include <span>
#include <string_view>

namespace leasehold {

struct PageFile {
    std::string_view path;  ///< in a URL, such as "/" or "/page/main.js"
    std::string_view type;
    std::string_view content;
    std::string_view gzipped;
};

std::span<const PageFile> page_files();

}  // namespace leasehold
