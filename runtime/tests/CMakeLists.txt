find_files(files RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/*_test.cc)
add_library(runtime_tests OBJECT ${files})
group_by_folder(runtime_tests ${files})
set_source_files_properties(crash_report_test.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # it has a #line
target_link_libraries(runtime_tests
  PUBLIC octet_tcp octet_crash_report octet_fleet octet_examples GTest::gtest_main PRIVATE octet_backports octet_strict fmt::fmt)

# Adds the test program for the regular runtime, or for a sanitized one if `suffix` is, say,
# "_thread".
function(add_runtime_test suffix)
  add_executable(runtime_test${suffix} ${ARGN} tcp/programs.cc)
  add_dependencies(runtime_test${suffix} ping_node${suffix} primary_backup_node${suffix})
  target_compile_definitions(runtime_test${suffix} PRIVATE
    OCTET_PING_NODE="$<TARGET_FILE:ping_node${suffix}>"
    OCTET_PRIMARY_BACKUP_NODE="$<TARGET_FILE:primary_backup_node${suffix}>")
endfunction()

add_runtime_test("")
target_link_libraries(runtime_test PRIVATE runtime_tests octet_strict)
foreach(sanitizer ${sanitizers})
  add_runtime_test(_${sanitizer} EXCLUDE_FROM_ALL)
  target_link_libraries(runtime_test_${sanitizer}
                        PRIVATE octet_sanitized_${sanitizer} runtime_tests octet_strict)
  sanitize(runtime_test_${sanitizer} ${sanitizer})
endforeach()

add_program_test(runtime_test COMMAND runtime_test --gtest_brief=1)
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  register_test(units.compile_errors
    COMMAND ${CMAKE_CXX_COMPILER} --gcc-install-dir=${gcc_folder} -std=c++23 -I${PROJECT_SOURCE_DIR} -fsyntax-only
            -Xclang -verify -Xclang -verify-ignore-unexpected=note -xc++ ${CMAKE_CURRENT_SOURCE_DIR}/codec/mistakes.cc.in
    LABELS units runtime quick)
endif()
register_test(asan.runtime COMMAND runtime_test_address BUILDS runtime_test_address LABELS asan runtime)
register_test(tsan.runtime COMMAND runtime_test_thread --gtest_filter=Conformance/Tcp.*:TcpProcess.*:*Disk.*:Link.*
  BUILDS runtime_test_thread LABELS tsan runtime soak)
