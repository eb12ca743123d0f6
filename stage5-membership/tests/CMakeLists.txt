# Of the reference alone: its members, its lock service and its backups as processes.
add_executable(stage5_cluster_test backup_test.cc cluster_test.cc locks_test.cc
  $<TARGET_OBJECTS:stage5_reference>)
target_link_libraries(stage5_cluster_test
  PRIVATE octet_desk octet_locks octet_strict GTest::gtest_main)
foreach(program IN ITEMS backup locks snapshots_node swim_node swim_operator)
  add_dependencies(stage5_cluster_test demo_5_${program}_reference)
  string(TOUPPER ${program} name)
  target_compile_definitions(stage5_cluster_test PRIVATE
    OCTET_${name}="$<TARGET_FILE:demo_5_${program}_reference>")
endforeach()
gtest_discover_tests(stage5_cluster_test PROPERTIES LABELS reference TIMEOUT 300)
