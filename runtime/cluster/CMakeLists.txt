# Runs a cluster of nodes as local processes.
add_library(octet_cluster STATIC cluster.cc cluster_file.cc setup.cc)
target_link_libraries(octet_cluster PUBLIC octet_authority octet_net octet_fleet octet_hosts PRIVATE octet_strict fmt::fmt)

# Test fixture, also used by the stages' tests.
add_library(octet_cluster_fixture STATIC tests/fixture.cc)
target_link_libraries(octet_cluster_fixture PUBLIC octet_cluster PRIVATE octet_strict GTest::gtest)

add_unit_tests(cluster_test tests/cluster_file_test.cc tests/cluster_test.cc
  LIBRARIES octet_cluster_fixture PROGRAMS OCTET_PRIMARY_BACKUP_NODE=primary_backup_node)

add_folders(fuzz)
