# Google Benchmark programs in one: `./dev bench` runs build/bin/bench. Built where the library is.
find_package(benchmark QUIET)
if(benchmark_FOUND)
    file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
    add_executable(bench ${sources} ../store/contract_words.cpp)
    target_link_libraries(bench PRIVATE test_beds leasehold_cluster benchmark::benchmark_main)
    leasehold_batches(bench)
    # Inlined, its operator delete seems to free what malloc did not give.
    set_source_files_properties(allocations.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    target_include_directories(bench PRIVATE ${CMAKE_SOURCE_DIR})
endif()

# What a table of millions of rows costs: `./dev bench rows`.
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/rows/*.cpp)
add_executable(rows ${sources} ../store/contract_words.cpp ../store/plans/plan_sample.cpp)
target_link_libraries(rows PRIVATE test_beds)
leasehold_batches(rows)
target_include_directories(rows PRIVATE ${CMAKE_SOURCE_DIR})

# The clients of the benches: a relay with many of them behind it.
file(GLOB load_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/dhcpload/*.cpp)
add_executable(dhcpload ${load_sources} ${CMAKE_SOURCE_DIR}/frontend/server/sockets/socket_address.cpp)
target_link_libraries(dhcpload PRIVATE leasehold_base nlohmann_json::nlohmann_json CLI11::CLI11)
leasehold_batches(dhcpload)
target_include_directories(dhcpload PRIVATE ${CMAKE_SOURCE_DIR})

# What the sessions of a frontend are given by their database: fsync and the like.
add_executable(session_settings session_settings/session_settings.cpp)
target_link_libraries(session_settings PRIVATE leasehold_store)
leasehold_unoptimised(session_settings)
target_include_directories(session_settings PRIVATE ${CMAKE_SOURCE_DIR})
