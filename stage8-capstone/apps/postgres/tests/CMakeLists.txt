add_unit_tests(postgres_test postgres_test.cc
  LIBRARIES app_postgres app_service stage8_reference
  LABELS reference)

add_executable(databases_test databases_test.cc)
target_link_libraries(databases_test PRIVATE app_postgres app_service stage8_reference octet_process octet_strict fmt::fmt GTest::gtest)
target_compile_definitions(databases_test PRIVATE OCTET_DRIVERS="${CMAKE_CURRENT_SOURCE_DIR}/drivers.py")
add_dependencies(databases_test demo_8_postgres_service_reference)
add_program_test(Databases COMMAND databases_test $<TARGET_FILE:demo_8_postgres_service_reference> LABELS reference soak)
