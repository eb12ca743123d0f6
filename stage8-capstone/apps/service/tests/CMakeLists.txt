find_package(ZLIB REQUIRED)

# In-process tests of the service's components, linked with the reference.
add_unit_tests(service_test fleet_test.cc metrics_test.cc otlp_test.cc request_picture_test.cc
  frontend_caches_test.cc frontend_http_test.cc frontend_shop_test.cc
  alerts_test.cc logs_test.cc store_test.cc tls_test.cc routing_test.cc order_log_test.cc view_counts_test.cc
  books_test.cc verdict_test.cc tracing_test.cc
  LIBRARIES app_service stage8_reference octet_resp EXPAT::EXPAT fmt::fmt nlohmann_json::nlohmann_json ZLIB::ZLIB
  LABELS reference)

add_unit_tests(stored_data_test stored_data_test.cc LIBRARIES app_service stage8_reference LABELS reference)
target_compile_definitions(stored_data_test PRIVATE OCTET_FIXTURES="${CMAKE_CURRENT_SOURCE_DIR}/fixtures")

# This one is separate because it requires root.
add_unit_tests(volumes_test volumes_test.cc LIBRARIES app_service stage8_reference LABELS reference)
target_compile_definitions(volumes_test PRIVATE
  OCTET_FIXTURES="${CMAKE_CURRENT_SOURCE_DIR}/fixtures"
  OCTET_STORE_FIXTURES="${CMAKE_SOURCE_DIR}/stage4-raft/apps/kv/tests/fixtures"
  OCTET_PREPARE_VOLUMES="${CMAKE_SOURCE_DIR}/stage8-capstone/apps/service/deploy/prepare-volumes")

# Built by ./lab test service, since it requires a browser.
add_executable(visit_service EXCLUDE_FROM_ALL visit.cc)
target_link_libraries(visit_service PRIVATE octet_http octet_process octet_strict fmt::fmt)

# Also built by ./lab test service, since it needs exclusive use of the service's ports.
add_executable(shards_trial EXCLUDE_FROM_ALL shards_trial.cc)
target_link_libraries(shards_trial
  PRIVATE app_service stage8_reference octet_strict fmt::fmt nlohmann_json::nlohmann_json)
add_dependencies(shards_trial demo_8_service_reference demo_5_shards_node_reference demo_5_shards_gateway_reference)
target_compile_definitions(shards_trial PRIVATE
  OCTET_SERVICE="$<TARGET_FILE:demo_8_service_reference>"
  OCTET_SHARDS_NODE="$<TARGET_FILE:demo_5_shards_node_reference>"
  OCTET_SHARDS_GATEWAY="$<TARGET_FILE:demo_5_shards_gateway_reference>")

# The programs of the whole service, as the macros through which tests find them.
set(service_programs
  OCTET_SERVICE=demo_8_service_reference OCTET_KV_NODE=demo_4_kv_node_reference OCTET_KV_GATEWAY=demo_4_kv_gateway_reference
  OCTET_COLLECTOR=piece_collector_reference OCTET_BOOKS=piece_books_reference
  OCTET_MEMBERSHIP=piece_membership_reference OCTET_AUDIENCE=piece_audience_reference)

# add_service_trial(NAME PROGRAMS...): the tests of NAME.cc, which ./lab test service runs one at a time.
function(add_service_trial name)
  add_executable(${name} EXCLUDE_FROM_ALL ${name}.cc running_service.cc)
  target_link_libraries(${name} PRIVATE
    app_service stage8_reference octet_strict fmt::fmt nlohmann_json::nlohmann_json GTest::gtest_main)
  define_programs(${name} ${service_programs} ${ARGN})
endfunction()

include(planted.cmake)
add_service_trial(availability_test)
add_service_trial(purchase_trace_test)
add_service_trial(nights_test PLANTED_OFFICE=planted_office PLANTED_STORE=planted_store)
add_service_trial(pieces_test
  PLANTED_COLLECTOR=planted_collector PLANTED_CLOCK=planted_clock PLANTED_RING=planted_ring
  PLANTED_MEMBERSHIP=planted_membership PLANTED_BOOKS=planted_books PLANTED_AUDIENCE=planted_audience
  PLANTED_EXCEPTION=planted_exception)

find_library(YAML_CPP_LIBRARY yaml-cpp)
find_program(CURL_PROGRAM curl)
if(YAML_CPP_LIBRARY AND CURL_PROGRAM)
  add_unit_tests(service_hosts_test compose.cc hosts_test.cc manifests_test.cc process_one_test.cc
    LIBRARIES octet_hosts octet_runtime ${YAML_CPP_LIBRARY} fmt::fmt nlohmann_json::nlohmann_json
    PROGRAMS ${service_programs} OCTET_CERTIFICATES=octet_certificates
    LABELS reference)
  target_compile_definitions(service_hosts_test PRIVATE
    OCTET_COMPOSE_FILE="${CMAKE_SOURCE_DIR}/stage8-capstone/apps/service/deploy/compose.yaml"
    OCTET_WITH_CACHES="${CMAKE_SOURCE_DIR}/stage8-capstone/apps/service/deploy/with-caches"
    OCTET_MANIFESTS="${CMAKE_SOURCE_DIR}/stage8-capstone/apps/service/deploy/kubernetes")
else()
  missing_packages(reason ${CMAKE_CURRENT_SOURCE_DIR}/../packages-test.txt)
  add_skipped_test(service_hosts_test "${reason}")
endif()
