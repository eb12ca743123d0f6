# These files belong to other projects. Declaring them here gives them to editors and clang-tidy.
add_library(festival_sources OBJECT EXCLUDE_FROM_ALL
  ../festival/main.cc ../festival/office.cc ../festival/office_test.cc histories.cc)
target_link_libraries(festival_sources PRIVATE Octet::checkers Octet::tcp Octet::testing octet_strict)
set_target_properties(festival_sources PROPERTIES UNITY_BUILD OFF)

set(script ${CMAKE_CURRENT_SOURCE_DIR}/festival)
set(inputs library/* cmake/* CMakeLists.txt viewer/page/* docs/learn/library.md)
register_test(library.installed COMMAND ${script} installed ${PROJECT_BINARY_DIR} BUILDS octet_library READS ${inputs}
              LABELS library runtime PROPERTIES COST 90 RESOURCE_LOCK ports TIMEOUT 900)
register_test(library.fetched COMMAND ${script} fetched READS octet_library ${inputs}
              LABELS library runtime PROPERTIES COST 400 RESOURCE_LOCK ports TIMEOUT 3600)
