# The deterministic simulator: a library, the program `simulate`, and named seeds as tests.
add_library(leasehold_sim STATIC answer_book.cpp client.cpp cluster_part.cpp fiber.cpp
            gossip_network.cpp gossip_oracle.cpp gossip_peer.cpp gossip_scenario.cpp
            gossip_world.cpp language.cpp language4.cpp language6.cpp lease_book.cpp node.cpp oracle.cpp
            process.cpp samples.cpp scenario.cpp seeds.cpp sim_config.cpp sim_registry.cpp sim_session.cpp
            sim_store.cpp timeline.cpp world.cpp)
leasehold_batches(leasehold_sim)
target_include_directories(leasehold_sim PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(leasehold_sim PUBLIC leasehold_server Boost::context)

add_executable(simulate main.cpp)
target_link_libraries(simulate PRIVATE leasehold_sim CLI11::CLI11)

add_executable(sim_tests sim_test.cpp)
target_link_libraries(sim_tests PRIVATE leasehold_sim GTest::gtest_main)
add_test(NAME sim COMMAND sim_tests)
