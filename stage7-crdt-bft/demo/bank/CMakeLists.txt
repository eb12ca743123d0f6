# A bank with replicas that lie, for people and for measurements.
add_library(octet_bank STATIC accounts.cc branch.cc lying_replica.cc orders.cc)
target_link_libraries(octet_bank
  PUBLIC octet_keys
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)

if(TARGET stage7_reference)
  add_executable(bank_demo_test tests/lies_test.cc tests/orders_test.cc $<TARGET_OBJECTS:stage7_reference>)
  target_link_libraries(bank_demo_test PRIVATE octet_bank octet_strict GTest::gtest_main)
  gtest_discover_tests(bank_demo_test PROPERTIES LABELS reference)
endif()
