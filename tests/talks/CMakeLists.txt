# Packet conversations as text, and the program that plays them over the beds of the store's tests.
add_executable(talks backends.cpp main.cpp message4.cpp message6.cpp talk.cpp talk_config.cpp talk_frontends.cpp talk_message.cpp talk_run.cpp
               talk_hook.cpp talk_words.cpp)
leasehold_batches(talks)
leasehold_unoptimised(talks)
target_include_directories(talks PRIVATE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR})
target_link_libraries(talks PRIVATE leasehold_server test_beds CLI11::CLI11)
add_test(NAME talks COMMAND talks --store fast WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
