cmake_minimum_required(VERSION 4.4)
project(leasehold VERSION 0.5.0 LANGUAGES CXX
        DESCRIPTION "A cluster of DHCP frontends over one SQL database")

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Debug" FORCE)
endif()
include(packaging/toolchain.cmake)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(LEASEHOLD_SANITIZE "" CACHE STRING "Sanitizers for every target, such as address,undefined")
option(LEASEHOLD_FUZZ "Build the libFuzzer targets instead of the tests" OFF)
# Without tests/, or as a part of another project, only the programs are built.
set(LEASEHOLD_TESTS_THERE OFF)
if(PROJECT_IS_TOP_LEVEL AND EXISTS ${PROJECT_SOURCE_DIR}/tests)
    set(LEASEHOLD_TESTS_THERE ON)
endif()
option(BUILD_TESTING "Build the tests too" ${LEASEHOLD_TESTS_THERE})

# Only the programs: several files are compiled as one, which takes a third of the time.
if(NOT BUILD_TESTING AND NOT LEASEHOLD_FUZZ AND NOT DEFINED CMAKE_UNITY_BUILD)
    set(CMAKE_UNITY_BUILD ON)
endif()
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and scanning preprocesses each file twice

# The compiler cache works across clones: paths below the source directory are made relative.
find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 ${CCACHE_PROGRAM})
endif()

if(BUILD_TESTING)
    list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/tests/compile_quickly.sh)
    # g++ spends a sixth of its time collecting garbage, unless it may keep a gigabyte.
    cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
    cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
    math(EXPR megabytes_needed "2500 * ${cores}")
    if(megabytes GREATER megabytes_needed)
        add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
    endif()
endif()

add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wconversion)
# Only in the build that the tests use: other compilers warn of other things.
if(BUILD_TESTING AND NOT LEASEHOLD_SANITIZE)
    # Even a stable Debian may update a library that deprecates a function. That must not stop a newcomer's demo.
    add_compile_options(-Werror -Wno-error=deprecated-declarations)
endif()
if(LEASEHOLD_SANITIZE)
    add_compile_options(-fsanitize=${LEASEHOLD_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
    add_link_options(-fsanitize=${LEASEHOLD_SANITIZE})
    # Asio has fences, which g++ warns that the thread sanitizer does not see: its queue has a mutex, which it does.
    if(LEASEHOLD_SANITIZE STREQUAL "thread")
        add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
    endif()
endif()
if(LEASEHOLD_FUZZ)
    add_compile_options(-fsanitize=fuzzer-no-link)
endif()
# Several files as one: what is in an unnamed namespace then seems to come from a header.
if(CMAKE_UNITY_BUILD)
    add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
    set_source_files_properties(
        frontend/domain/expression/parser_values.cpp  # imports all names of an enumeration
        frontend/server/control/control_http.cpp      # Boost.Beast makes it slower than the rest of its folder
        admin/command/options.cpp                     # would link all commands, and libpcap, into the frontend
        PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# The package and the image hold the very programs that were tested, so every release build is hardened like
# Debian's packages. Tests link the same libraries, but need no hardening of their own.
if(CMAKE_BUILD_TYPE STREQUAL Release)
    set(LEASEHOLD_HARDENING -fstack-protector-strong -fstack-clash-protection -Werror=format-security
        -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
        list(APPEND LEASEHOLD_HARDENING -fcf-protection)
    endif()
    add_link_options(LINKER:-z,relro,-z,now)
    add_link_options(LINKER:--build-id)  # pairs a program with its debug symbols; not every GCC adds it
endif()

find_package(Threads REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED COMPONENTS context)
find_package(yaml-cpp REQUIRED)
if(NOT TARGET yaml-cpp::yaml-cpp)  # before 0.8
    add_library(yaml-cpp::yaml-cpp ALIAS yaml-cpp)
endif()
find_package(spdlog REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(CLI11 REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(EXPAT REQUIRED)  # the XML that Windows DHCP exports
find_package(PkgConfig REQUIRED)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(PQXX REQUIRED IMPORTED_TARGET libpqxx)
pkg_check_modules(PQ REQUIRED IMPORTED_TARGET libpq)  # connecting by a deadline
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl)  # built with OpenSSL
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(JOSE REQUIRED IMPORTED_TARGET jose)  # the signatures of ID tokens
pkg_check_modules(LDNS REQUIRED IMPORTED_TARGET ldns)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)  # its server is not used
find_library(MYSQLCPPCONN mysqlcppconn REQUIRED)  # comes without a .pc file
find_library(MARIADB libmariadb.so.3 REQUIRED)  # what the former is made of: mysql_greeting.cpp
# Their .pc files name a folder that holds only links, for which CMake would link the programs twice.
find_library(KRB5 krb5 REQUIRED)
find_library(GSSAPI gssapi_krb5 REQUIRED)
find_library(PCAP pcap REQUIRED)  # the captures of rehearse

# One static library per floor. A floor links only to the floors below it, so that an upward call does
# not link; tests/tidy/tidy.py says the same of includes.
function(leasehold_floor name folder)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
    add_library(leasehold_${name} STATIC ${sources})
    # Each folder is one batch, so an edit recompiles only its own folder. Small folders share a batch, because their
    # headers take longer to compile than they do.
    foreach(source ${sources})
        cmake_path(GET source PARENT_PATH parent)
        cmake_path(GET parent FILENAME batch)
        file(GLOB neighbours ${parent}/*.cpp)
        list(LENGTH neighbours count)
        if(count LESS_EQUAL 5)
            set(batch small_folders)
        endif()
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${batch})
    endforeach()
    set_target_properties(leasehold_${name} PROPERTIES UNITY_BUILD_MODE GROUP)
    target_compile_options(leasehold_${name} PRIVATE ${LEASEHOLD_HARDENING})
    target_include_directories(leasehold_${name} PUBLIC ${PROJECT_SOURCE_DIR}/frontend ${PROJECT_SOURCE_DIR})
    target_link_libraries(leasehold_${name} PUBLIC ${ARGN})
    if(LEASEHOLD_FUZZ)  # only the floors that a target links
        set_target_properties(leasehold_${name} PROPERTIES EXCLUDE_FROM_ALL ON)
    endif()
endfunction()

leasehold_floor(base frontend/base)
leasehold_floor(threads frontend/threads leasehold_base Threads::Threads)
leasehold_floor(codec frontend/codec leasehold_base nlohmann_json::nlohmann_json OpenSSL::Crypto)
leasehold_floor(domain frontend/domain leasehold_codec OpenSSL::Crypto)
leasehold_floor(config frontend/config leasehold_domain yaml-cpp::yaml-cpp)
leasehold_floor(store frontend/store leasehold_config leasehold_threads PkgConfig::SQLITE PkgConfig::PQXX PkgConfig::PQ
    PkgConfig::SODIUM ${MYSQLCPPCONN} ${MARIADB})
leasehold_floor(cluster frontend/cluster leasehold_domain OpenSSL::Crypto)
leasehold_floor(dns frontend/dns leasehold_store PkgConfig::LDNS OpenSSL::Crypto)
leasehold_floor(events frontend/events leasehold_store OpenSSL::Crypto)
leasehold_floor(control frontend/control leasehold_dns leasehold_events leasehold_cluster PkgConfig::PROMETHEUS
    PkgConfig::JOSE)
leasehold_floor(server frontend/server leasehold_control spdlog::spdlog OpenSSL::SSL PkgConfig::CURL
    ${GSSAPI} ${KRB5})
leasehold_floor(admin admin leasehold_store CLI11::CLI11 EXPAT::EXPAT ${PCAP})

# Migration steps are embedded: every program carries the whole history of the schema.
file(GLOB LEASEHOLD_STEPS CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} migrations/*/*.sql)
list(SORT LEASEHOLD_STEPS)
set(LEASEHOLD_EMBEDDED "")
foreach(step ${LEASEHOLD_STEPS})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${step})
    file(READ ${step} text)
    string(APPEND LEASEHOLD_EMBEDDED "    {\"${step}\", R\"sql(${text})sql\"},\n")
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/embedded_migrations.cpp @ONLY CONTENT [[// Generated by CMakeLists.txt from migrations/.
#include "admin/migrate/embedded_migrations.h"
namespace leasehold {
static constexpr EmbeddedFile kFiles[] = {
@LEASEHOLD_EMBEDDED@};
std::span<const EmbeddedFile> embedded_migrations() { return kFiles; }
}  // namespace leasehold
]])
target_sources(leasehold_admin PRIVATE ${PROJECT_BINARY_DIR}/embedded_migrations.cpp)

include(frontend/page/page.cmake)

configure_file(frontend/version.h.in ${PROJECT_BINARY_DIR}/generated/version.h @ONLY)

if(NOT LEASEHOLD_FUZZ)
    add_executable(leasehold frontend/main.cpp)
    target_link_libraries(leasehold PRIVATE leasehold_server leasehold_admin CLI11::CLI11)
    # jemalloc saves a seventh of the frontend's processor time. It is built for one page size, which only x86-64
    # guarantees. A sanitizer brings its own allocator.
    string(COMPARE EQUAL "${CMAKE_SYSTEM_PROCESSOR}" x86_64 LEASEHOLD_X86_64)
    option(LEASEHOLD_JEMALLOC "Link the frontend with jemalloc" ${LEASEHOLD_X86_64})
    if(LEASEHOLD_JEMALLOC AND NOT LEASEHOLD_SANITIZE)
        pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc)
        target_link_libraries(leasehold PRIVATE PkgConfig::JEMALLOC)
    endif()
    target_include_directories(leasehold PRIVATE ${PROJECT_BINARY_DIR}/generated)
    # The names that tools for Kea start and look for.
    add_custom_command(TARGET leasehold POST_BUILD VERBATIM
        COMMAND ${CMAKE_COMMAND} -E create_symlink leasehold $<TARGET_FILE_DIR:leasehold>/kea-dhcp4
        COMMAND ${CMAKE_COMMAND} -E create_symlink leasehold $<TARGET_FILE_DIR:leasehold>/kea-dhcp6)
    add_executable(leasehold-admin admin/main.cpp)
    target_link_libraries(leasehold-admin PRIVATE leasehold_admin CLI11::CLI11)
    target_include_directories(leasehold-admin PRIVATE ${PROJECT_BINARY_DIR}/generated)
    target_compile_options(leasehold PRIVATE ${LEASEHOLD_HARDENING})
    target_compile_options(leasehold-admin PRIVATE ${LEASEHOLD_HARDENING})
    if(PROJECT_IS_TOP_LEVEL)
        add_custom_target(programs DEPENDS leasehold leasehold-admin)  # all that is installed
        include(packaging/install.cmake)
    endif()
endif()

if(BUILD_TESTING)
    enable_testing()
    add_subdirectory(tests)
endif()
