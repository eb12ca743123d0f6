# These files belong to other projects, or to the archives. Declaring them here gives them to editors and clang-tidy.
find_files(sources ${PROJECT_SOURCE_DIR}/testing/*/*.cc ${CMAKE_CURRENT_SOURCE_DIR}/../festival/*.cc)
list(FILTER sources EXCLUDE REGEX "/testing/nemesis/[^/]*$")
add_library(library_sources OBJECT EXCLUDE_FROM_ALL ${sources} histories.cc)
target_include_directories(library_sources PRIVATE ../include)
target_link_libraries(library_sources PRIVATE octet_history octet_tcp octet_strict fmt::fmt GTest::gtest)
set_target_properties(library_sources PROPERTIES UNITY_BUILD OFF)

# Uses the library as another project would, which leaves no room for our precompiled headers.
add_executable(library_test EXCLUDE_FROM_ALL search_test.cc system_test.cc trial_test.cc)
target_link_libraries(library_test PRIVATE Octet::testing octet_strict)
compile_alone(library_test)
register_test(library.units COMMAND library_test --gtest_brief=1 BUILDS library_test LABELS library)

set(script ${CMAKE_CURRENT_SOURCE_DIR}/festival)
register_test(library.installed COMMAND ${script} installed ${PROJECT_BINARY_DIR} BUILDS octet_library
              LABELS library runtime PROPERTIES RESOURCE_LOCK ports)
register_test(library.fetched COMMAND ${script} fetched LABELS library runtime soak PROPERTIES RESOURCE_LOCK ports)
