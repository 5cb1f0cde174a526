# Packet conversations as text, and the program that plays them over the beds of the store's tests.
add_library(talk_player STATIC backends.cpp message4.cpp message6.cpp talk.cpp talk_config.cpp talk_frontends.cpp
            talk_hook.cpp talk_message.cpp talk_run.cpp talk_words.cpp)
leasehold_batches(talk_player)
leasehold_unoptimised(talk_player)
target_include_directories(talk_player PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR})
target_link_libraries(talk_player PUBLIC leasehold_server test_beds)

add_executable(talks main.cpp)
leasehold_unoptimised(talks)
target_link_libraries(talks PRIVATE talk_player CLI11::CLI11)
add_test(NAME talks COMMAND talks --store fast WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

add_executable(talks_tests talk_run_test.cpp)
leasehold_unoptimised(talks_tests)
target_link_libraries(talks_tests PRIVATE talk_player GTest::gtest_main)
add_test(NAME talk_player COMMAND talks_tests)
