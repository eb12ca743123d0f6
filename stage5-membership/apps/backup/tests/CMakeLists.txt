add_unit_tests(backup_test backup_test.cc
  LIBRARIES octet_cluster_fixture octet_redis_client fmt::fmt
  PROGRAMS OCTET_BACKUP=demo_5_backup_reference
           OCTET_SNAPSHOTS_NODE=demo_5_snapshots_node_reference
  LABELS reference)

add_unit_tests(backup_file_test backup_file_test.cc LIBRARIES octet_codec octet_storage LABELS reference)
target_compile_definitions(backup_file_test PRIVATE OCTET_STORED="${CMAKE_CURRENT_SOURCE_DIR}/stored")
