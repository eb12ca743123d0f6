# The Redis gateway and the operator, which work with any solution's store.
add_library(app_store STATIC
  commands.cc
  gateway.cc
  map_file.cc
  maps.cc
  operator.cc
  operator_views.cc
  report.cc
  report_text.cc)
target_link_libraries(app_store
  PUBLIC octet_resp
  PRIVATE octet_storage octet_strict CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)

add_unit_tests(store_test
  tests/public/commands_test.cc
  tests/public/maps_test.cc
  tests/public/report_test.cc
  LIBRARIES app_store LABELS reference)

add_folders(fuzz)
