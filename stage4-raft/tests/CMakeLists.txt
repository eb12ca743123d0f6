# Runs the reference's store as processes.
add_executable(stage4_cluster_test cluster_test.cc)
target_link_libraries(stage4_cluster_test
  PRIVATE octet_desk octet_redis_client octet_strict fmt::fmt GTest::gtest_main)
foreach(program IN ITEMS node gateway)
  add_dependencies(stage4_cluster_test demo_4_kv_${program}_reference)
  string(TOUPPER ${program} name)
  target_compile_definitions(stage4_cluster_test PRIVATE
    OCTET_KV_${name}="$<TARGET_FILE:demo_4_kv_${program}_reference>")
endforeach()
gtest_discover_tests(stage4_cluster_test PROPERTIES LABELS reference TIMEOUT 300)

add_unit_tests(stage4_batch_test batch_test.cc $<TARGET_OBJECTS:stage4_reference>
               LIBRARIES octet_worlds LABELS reference)
