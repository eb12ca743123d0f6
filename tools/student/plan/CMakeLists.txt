# Plans and the course file.
find_package(absl REQUIRED)
add_library(octet_plan STATIC accepted.cc course.cc course_file.cc formats.cc secrets.cc term.cc timestamp.cc)
target_link_libraries(octet_plan PUBLIC octet_progress absl::time PRIVATE octet_files octet_runtime octet_strict)
target_compile_options(octet_plan PUBLIC -Wno-cpp)  # Debian 12's Abseil includes <ciso646>, which warns

add_executable(lab_course_setup EXCLUDE_FROM_ALL course_setup.cc)
target_link_libraries(lab_course_setup PRIVATE octet_plan octet_strict)
set_target_properties(lab_course_setup PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)
