if(TARGET app_kafka_client)
  add_unit_tests(kafka_test brokers_test.cc groups_test.cc server_test.cc wire_test.cc
    LIBRARIES app_kafka_client app_kafka stage6_reference
    LABELS reference)
else()
  add_skipped_test(kafka_test "packages are missing: sudo apt-get install -y liblz4-dev libzstd-dev")
endif()

find_program(KCAT kcat)
find_path(PYTHON_KAFKA kafka/__init__.py PATHS /usr/lib/python3/dist-packages)
if(KCAT AND PYTHON_KAFKA)
  add_unit_tests(kafka_cluster_test kafka_test.cc
    LIBRARIES octet_cluster_fixture fmt::fmt
    PROGRAMS OCTET_KAFKA_NODE=demo_6_kafka_node_reference
             OCTET_KAFKA_CONTROLLER=demo_6_kafka_controller_reference
    LABELS reference soak)
else()
  add_skipped_test(kafka_cluster_test "packages are missing: sudo apt-get install -y kcat python3-kafka")
endif()
