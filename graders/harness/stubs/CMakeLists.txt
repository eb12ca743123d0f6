# Writes the two sides of a stage's api/solution.h for sealed grading.
add_executable(write_stubs interface.cc write.cc)
target_link_libraries(write_stubs PRIVATE octet_source fmt::fmt octet_strict)

add_unit_tests(stubs_test tests/interface_test.cc interface.cc LIBRARIES octet_source)
