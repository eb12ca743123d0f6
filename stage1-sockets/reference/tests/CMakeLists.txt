add_unit_tests(stage1_machines_test machines_test.cc
  LIBRARIES octet_process PROGRAMS AS_MACHINE=as_machine GRADER=grade_1_reference)

add_unit_tests(stage1_kv_server_test kv_server_test.cc
  LIBRARIES stage1_reference
  LABELS reference)

# Tests the reference against real Redis clients.
find_program(REDIS_CLI redis-cli)
if(REDIS_CLI)
  add_unit_tests(stage1_redis_clients_test redis_clients_test.cc
    LIBRARIES stage1_reference octet_redis_client fmt::fmt
    LABELS reference)
else()
  add_skipped_test(stage1_redis_clients_test "packages are missing: sudo apt-get install -y redis-tools")
endif()

# The plain reference has its own copies of these files, so that it can be read and released by itself.
unit_labels(labels reference)
register_test(units.PlainEcho.HasCurrentCopies LABELS ${labels} quick
  COMMAND ${CMAKE_SOURCE_DIR}/cmake/check-copies ${CMAKE_CURRENT_SOURCE_DIR}/..
          echo/echo_server.cc echo/echo_server.h)

add_subdirectory(fuzz)
