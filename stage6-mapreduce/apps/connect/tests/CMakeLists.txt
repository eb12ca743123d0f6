add_unit_tests(connect_test csv_file_test.cc offsets_test.cc
  LIBRARIES app_connect stage6_reference
  LABELS reference)
target_compile_definitions(connect_test PRIVATE OCTET_STORED="${CMAKE_CURRENT_SOURCE_DIR}/stored")

find_program(KCAT kcat)
if(KCAT)
  add_unit_tests(connect_cluster_test source_test.cc
    LIBRARIES octet_cluster_fixture fmt::fmt
    PROGRAMS OCTET_KAFKA_NODE=demo_6_kafka_node_reference
             OCTET_KAFKA_CONTROLLER=demo_6_kafka_controller_reference
             OCTET_CONNECT=demo_6_connect_reference
    LABELS reference soak)
else()
  add_skipped_test(connect_cluster_test "packages are missing: sudo apt-get install -y kcat")
endif()
