# Every fuzz_NAME.cpp is a program. The preset `fuzz` links it with libFuzzer (clang, asan, ubsan) for `./dev fuzz`.
# Other presets link it with replay_main.cpp, so that every build notices a target that no longer compiles or links.
# Targets link whole floors; the linker takes what each one needs.
if(CMAKE_BUILD_TYPE STREQUAL Release)
    add_compile_options(-O0 -g0)
endif()
add_library(fuzzing INTERFACE)
target_link_libraries(fuzzing INTERFACE leasehold_server leasehold_admin)
if(LEASEHOLD_FUZZ)
    target_link_options(fuzzing INTERFACE -fsanitize=fuzzer)
else()
    add_library(replay_main STATIC replay_main.cpp)
    target_link_libraries(fuzzing INTERFACE replay_main)
endif()

add_custom_target(fuzz_targets ALL)
file(GLOB targets CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz_*.cpp)
foreach(source ${targets})
    get_filename_component(name ${source} NAME_WE)
    add_executable(${name} ${source})
    target_link_libraries(${name} PRIVATE fuzzing)
    add_dependencies(fuzz_targets ${name})
endforeach()

# The simulator's oracle, without the rest of the simulator.
target_sources(fuzz_cluster4 PRIVATE ../sim/oracle.cpp ../sim/client.cpp ../sim/timeline.cpp
               ../sim/revisions/promise_limits.cpp ../sim/revisions/site_plan.cpp)
target_include_directories(fuzz_cluster4 PRIVATE ../sim)
