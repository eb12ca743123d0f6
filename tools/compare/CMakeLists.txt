include(GoogleTest)

# What ./lab compare shows, and what ./lab release measures for it.
add_library(octet_compare STATIC difference.cc measurements.cc released.cc table.cc)
target_link_libraries(octet_compare PUBLIC octet_lab PRIVATE octet_strict)

add_unit_tests(compare_test tests/compare_test.cc LIBRARIES octet_compare)
