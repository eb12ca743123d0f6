add_library(octet_keys STATIC digest.cc keys.cc)
target_link_libraries(octet_keys PUBLIC octet_worlds PRIVATE octet_strict Sodium::Sodium)
target_compile_options(octet_keys PRIVATE ${optimised})

add_unit_tests(keys_test tests/keys_test.cc LIBRARIES octet_keys)
