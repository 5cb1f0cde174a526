# Bundles the web page, and compiles its files into leasehold_control. npm works on a copy in the build folder, and
# installs only the versions that package-lock.json pins.
find_program(NPM_PROGRAM npm)
execute_process(COMMAND node --print process.versions.node OUTPUT_VARIABLE node_version)
if(NOT NPM_PROGRAM OR NOT node_version VERSION_GREATER_EQUAL 26)
    message(FATAL_ERROR "The web page is built with npm and Node.js 26 or later: install them, or run ./dev setup")
endif()

set(page_source ${CMAKE_CURRENT_LIST_DIR})
set(page_build ${PROJECT_BINARY_DIR}/page)
file(GLOB_RECURSE page_files CONFIGURE_DEPENDS ${page_source}/src/*)
set(page_packages ${page_source}/package.json ${page_source}/package-lock.json ${page_source}/.npmrc)
file(MAKE_DIRECTORY ${page_build})

add_custom_command(OUTPUT ${page_build}/installed
    COMMAND ${CMAKE_COMMAND} -E copy ${page_packages} .
    COMMAND ${NPM_PROGRAM} ci --omit=dev --prefer-offline --no-audit --no-fund --loglevel=error
    COMMAND ${CMAKE_COMMAND} -E touch installed
    DEPENDS ${page_packages}
    WORKING_DIRECTORY ${page_build} COMMENT "Installing the web page's libraries" VERBATIM)

add_custom_command(OUTPUT ${PROJECT_BINARY_DIR}/embedded_page.cpp
    COMMAND ${CMAKE_COMMAND} -E rm -rf src
    COMMAND ${CMAKE_COMMAND} -E copy_directory ${page_source}/src src
    COMMAND ${CMAKE_COMMAND} -E copy ${page_source}/tsconfig.json .
    COMMAND node_modules/.bin/esbuild src/main.tsx src/style.css --bundle --minify --target=es2022 --outdir=bundle
            --log-level=warning
    COMMAND ${CMAKE_COMMAND} -DOUTPUT=${PROJECT_BINARY_DIR}/embedded_page.cpp -P ${page_source}/embed.cmake
    DEPENDS ${page_build}/installed ${page_files} ${page_source}/tsconfig.json ${page_source}/embed.cmake
    WORKING_DIRECTORY ${page_build} COMMENT "Bundling the web page" VERBATIM)

target_sources(leasehold_control PRIVATE ${PROJECT_BINARY_DIR}/embedded_page.cpp)
