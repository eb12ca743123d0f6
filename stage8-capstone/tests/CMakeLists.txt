# The service's application with the reference, in one process.
add_executable(stage8_service_test
  fleet_test.cc metrics_test.cc otlp_test.cc postgres_test.cc proxy_test.cc request_picture_test.cc service_test.cc
  alerts_test.cc tls_test.cc $<TARGET_OBJECTS:stage8_reference>)
target_include_directories(stage8_service_test PRIVATE ../reference)
target_link_libraries(stage8_service_test
  PRIVATE octet_service_demo octet_resp octet_strict EXPAT::EXPAT fmt::fmt nlohmann_json::nlohmann_json GTest::gtest_main)
gtest_discover_tests(stage8_service_test PROPERTIES LABELS reference)

add_executable(databases_test databases_test.cc ../demo/service/postgres/layout.cc)
target_link_libraries(databases_test PRIVATE octet_process octet_strict PostgreSQL::PostgreSQL fmt::fmt GTest::gtest)
add_test(NAME Databases COMMAND databases_test $<TARGET_FILE:demo_8_service_reference>)
set_tests_properties(Databases PROPERTIES LABELS reference SKIP_RETURN_CODE 77)

# ./lab test service builds it. It needs a browser.
add_executable(visit_service EXCLUDE_FROM_ALL visit.cc)
target_link_libraries(visit_service PRIVATE octet_http octet_process octet_strict fmt::fmt)

# ./lab test service builds this one, too. It needs the ports of the service for itself.
add_executable(shards_trial EXCLUDE_FROM_ALL shards_trial.cc $<TARGET_OBJECTS:stage8_reference>)
target_link_libraries(shards_trial PRIVATE octet_service_demo octet_strict fmt::fmt nlohmann_json::nlohmann_json)
add_dependencies(shards_trial demo_8_service_reference demo_5_shards_node_reference demo_5_shards_gateway_reference)
target_compile_definitions(shards_trial PRIVATE
  OCTET_SERVICE="$<TARGET_FILE:demo_8_service_reference>"
  OCTET_SHARDS_NODE="$<TARGET_FILE:demo_5_shards_node_reference>"
  OCTET_SHARDS_GATEWAY="$<TARGET_FILE:demo_5_shards_gateway_reference>")
