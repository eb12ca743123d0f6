add_unit_tests(live_test live_test.cc
  LIBRARIES octet_http octet_process fmt::fmt nlohmann_json::nlohmann_json
  PROGRAMS OCTET_LIVE=demo_6_live_reference
  LABELS reference)
