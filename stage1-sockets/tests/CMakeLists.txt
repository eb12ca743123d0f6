# The reference against the real clients (package redis-tools).
find_package(Threads REQUIRED)
add_executable(stage1_redis_clients_test redis_clients_test.cc $<TARGET_OBJECTS:stage1_reference>)
target_include_directories(stage1_redis_clients_test PRIVATE ../reference)
target_link_libraries(stage1_redis_clients_test
                      PRIVATE octet_redis_client octet_strict fmt::fmt GTest::gtest_main)
gtest_discover_tests(stage1_redis_clients_test PROPERTIES LABELS reference)
