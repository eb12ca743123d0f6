# Redis frontend, which works with any implementation of the store.
add_library(app_kv STATIC commands.cc gateway.cc value_limit.cc)
target_link_libraries(app_kv PUBLIC octet_resp PRIVATE octet_strict)

add_unit_tests(kv_gateway_test tests/public/commands_test.cc tests/public/value_limit_test.cc
  LIBRARIES app_kv LABELS reference)
