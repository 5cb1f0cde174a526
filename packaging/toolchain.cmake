# Checks the compiler, and makes the programs find the C++ runtime of GCC 16 on a system whose own is older.
# Sets LEASEHOLD_RUNTIME to the libraries that must be installed with the programs.
set(gcc_minimum 16)
set(advice "Run ./dev setup, or name the compiler in CXX, and remove ${PROJECT_BINARY_DIR}.")

# clang, which builds the sanitizers and the fuzzers, uses GCC's standard library too.
set(gcc ${CMAKE_CXX_COMPILER})
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    find_program(LEASEHOLD_GCC NAMES g++-${gcc_minimum} g++ REQUIRED)
    set(gcc ${LEASEHOLD_GCC})
endif()

function(ask_gcc answer option)
    execute_process(COMMAND ${gcc} ${option} OUTPUT_VARIABLE said OUTPUT_STRIP_TRAILING_WHITESPACE
                    COMMAND_ERROR_IS_FATAL ANY)
    set(${answer} ${said} PARENT_SCOPE)
endfunction()

ask_gcc(gcc_version -dumpfullversion)
if(gcc_version VERSION_LESS gcc_minimum)
    message(FATAL_ERROR "Leasehold needs GCC ${gcc_minimum} or later, but ${gcc} is ${gcc_version}. ${advice}")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    ask_gcc(libgcc -print-libgcc-file-name)
    file(REAL_PATH ${libgcc} libgcc)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()

# The runtime is not linked statically: libpqxx and other libraries of the system would then load a second copy.
set(LEASEHOLD_RUNTIME "")
foreach(name libstdc++.so.6 libgcc_s.so.1)
    ask_gcc(library -print-file-name=${name})
    cmake_path(GET library PARENT_PATH folder)
    file(REAL_PATH ${folder} folder)
    if(NOT folder MATCHES "^(/usr)?/lib(64)?(/[^/]+-linux-[^/]+)?$")
        list(APPEND LEASEHOLD_RUNTIME ${folder}/${name})
        set(CMAKE_BUILD_RPATH ${folder})
        set(CMAKE_INSTALL_RPATH $ORIGIN/../lib/leasehold)
    endif()
endforeach()

# The presets link the programs as they are installed. CMake's own path for the build folder would end with an empty
# entry, which makes the loader search the working directory.
if(LEASEHOLD_RUNTIME AND CMAKE_RUNTIME_OUTPUT_DIRECTORY)
    set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
    cmake_path(SET folder NORMALIZE ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/../lib/leasehold)
    file(MAKE_DIRECTORY ${folder})
    foreach(library ${LEASEHOLD_RUNTIME})
        cmake_path(GET library FILENAME name)
        file(CREATE_LINK ${library} ${folder}/${name} SYMBOLIC)
    endforeach()
endif()
