# Apart from lab_staff, because the harness replaces operator new, and so that it is quick to build.
add_executable(first_screens first_screens.cc)
target_link_libraries(first_screens PRIVATE octet_explain octet_grading octet_strict fmt::fmt CLI11::CLI11)
set_target_properties(first_screens PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)
