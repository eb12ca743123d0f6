# A simulated network for people and for measurements. Its peers come from the solution that a program links.
add_library(octet_overlay STATIC overlay.cc picture.cc)
target_link_libraries(octet_overlay PUBLIC octet_keys PRIVATE octet_strict fmt::fmt)

if(TARGET stage7_reference)
  add_executable(overlay_test tests/overlay_test.cc $<TARGET_OBJECTS:stage7_reference>)
  target_link_libraries(overlay_test PRIVATE octet_overlay octet_strict GTest::gtest_main)
  gtest_discover_tests(overlay_test PROPERTIES LABELS reference)
endif()
