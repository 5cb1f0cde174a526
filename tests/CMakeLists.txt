# One test program per folder of tests; `./dev test` runs them all. The simulator, the talks, the fuzz
# targets and the benches have a CMakeLists.txt of their own.
if(LEASEHOLD_FUZZ)
    add_subdirectory(fuzz)
    return()
endif()

# Every assertion holds __FILE__. With a relative path there, clones share the compiler cache.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)

find_package(GTest REQUIRED)
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# Where several files are compiled as one, batches.py chooses those that fit together.
function(leasehold_batches target)
    if(NOT CMAKE_UNITY_BUILD)
        return()
    endif()
    get_target_property(sources ${target} SOURCES)
    execute_process(COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/tests/batches.py ${sources}
                    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} OUTPUT_VARIABLE numbers COMMAND_ERROR_IS_FATAL ANY)
    foreach(source number IN ZIP_LISTS sources numbers)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${target}_${number})
    endforeach()
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
    # A variable may have the name of something in another file of its batch.
    target_compile_options(${target} PRIVATE -Wno-shadow $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>)
endfunction()

# For code that mostly waits for the programs or their databases: compiling it takes longer than running it.
function(leasehold_unoptimised target)
    if(CMAKE_BUILD_TYPE STREQUAL Release OR LEASEHOLD_SANITIZE)
        target_compile_options(${target} PRIVATE -O0 -g0 -pipe)
    endif()
endfunction()

function(leasehold_tests folder)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
    if(NOT sources)
        return()
    endif()
    add_executable(${folder}_tests ${sources})
    target_link_libraries(${folder}_tests PRIVATE ${ARGN} GTest::gtest_main)
    target_include_directories(${folder}_tests PRIVATE ${CMAKE_SOURCE_DIR})
    leasehold_batches(${folder}_tests)
    leasehold_unoptimised(${folder}_tests)
    add_test(NAME ${folder} COMMAND ${folder}_tests WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endfunction()

# What several test programs start from: a PostgreSQL server, folders.
file(GLOB support CONFIGURE_DEPENDS support/*.cpp)
add_library(test_support STATIC ${support})
target_link_libraries(test_support PUBLIC leasehold_store)
target_include_directories(test_support PUBLIC ${CMAKE_SOURCE_DIR})
leasehold_batches(test_support)
leasehold_unoptimised(test_support)

# A store of each kind to test on, for the programs beside store_tests.
add_library(test_beds STATIC store/bed.cpp store/reused_schema.cpp store/troubled_session.cpp)
target_link_libraries(test_beds PUBLIC leasehold_admin test_support GTest::gtest)
leasehold_unoptimised(test_beds)

leasehold_tests(base leasehold_base)
leasehold_tests(threads leasehold_threads)
leasehold_tests(codec leasehold_codec)
leasehold_tests(domain leasehold_domain)
leasehold_tests(config leasehold_config)
leasehold_tests(cluster leasehold_cluster)
leasehold_tests(dns leasehold_dns)
leasehold_tests(events leasehold_events)
leasehold_tests(control leasehold_control test_beds Threads::Threads)
leasehold_tests(store leasehold_admin test_support Threads::Threads)
leasehold_tests(admin leasehold_admin test_support)
if(TARGET admin_tests)
    add_dependencies(admin_tests leasehold-admin)  # it runs the real program
endif()
leasehold_tests(server leasehold_server test_beds)
target_sources(server_tests PRIVATE store/registry/registry_bed.cpp)

foreach(folder talks sim fuzz bench manual)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
        add_subdirectory(${folder})
    endif()
endforeach()
