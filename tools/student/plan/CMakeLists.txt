# Plans and the course file.
find_package(absl REQUIRED)
add_library(octet_plan STATIC course.cc course_file.cc formats.cc term.cc timestamp.cc)
target_link_libraries(octet_plan PUBLIC octet_progress absl::time PRIVATE octet_runtime octet_strict)
target_compile_options(octet_plan PUBLIC -Wno-cpp)  # Debian 12's Abseil includes <ciso646>, which warns
