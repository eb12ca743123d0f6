# C++ parsing for the tools that generate or modify code.
add_library(octet_source STATIC declarations.cc tokens.cc)
target_include_directories(octet_source PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(octet_source PRIVATE octet_strict)

add_unit_tests(source_test tests/source_test.cc LIBRARIES octet_source)
