# Project-wide compiler and linker settings.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_CURRENT_LIST_DIR}/cached)

if(NOT EMSCRIPTEN)
  include(${CMAKE_CURRENT_LIST_DIR}/gcc.cmake)
  set(CMAKE_BUILD_RPATH ${gcc_runtime})
endif()

# CMake examines the toolchain only once, so tools/repair-build starts afresh if one of these files changes, appears or
# disappears. We record them at the same time.
if(NOT EXISTS ${PROJECT_BINARY_DIR}/CMakeFiles/toolchain.files)
  block()
    set(files ${CMAKE_TOOLCHAIN_FILE} ${CMAKE_CXX_COMPILER} ${OCTET_GCC} ${libgcc}
              /opt/octet/bin/g++ ${PROJECT_SOURCE_DIR}/.conda/bin/g++ ${PROJECT_SOURCE_DIR}/.conda/conda-meta/history)
    execute_process(COMMAND cksum ${files} OUTPUT_FILE ${PROJECT_BINARY_DIR}/CMakeFiles/toolchain.cksum ERROR_QUIET)
    list(JOIN files "\n" files)
    file(WRITE ${PROJECT_BINARY_DIR}/CMakeFiles/toolchain.files "${files}\n")
  endblock()
endif()

if(OCTET_LINT)
  add_compile_definitions(__clang_analyzer__)
endif()

option(OCTET_DEBUG "Compile solutions without optimization and with full debug information" OFF)
if(OCTET_DEBUG)
  add_compile_definitions(OCTET_DEBUG)
endif()

# Line tables are enough for stack traces, whereas full debug information costs a fifth of the compile time.
# solution.cmake enables the latter where needed.
set(CMAKE_CXX_FLAGS_DEBUG -g1)

# Make __FILE__ relative to the tree so that messages are identical on every machine.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)

# Disable fused multiply-add so that a seed produces the same results on every processor.
add_compile_options(-ffp-contract=off)
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  add_compile_options(-fsigned-char)  # on ARM, char is unsigned by default
endif()

# Each program uses only a fraction of the shared code from headers.cmake.
add_link_options(-Wl,--gc-sections)

include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=lld HAVE_LLD)
if(HAVE_LLD)
  add_link_options(-fuse-ld=lld)  # takes a fifth of the time, and reports duplicate definitions even in unused code
endif()
# Given an object containing LTO code, the linker would run a compiler outside the submission jail
# (tools/shared/grading/submission_compiler.h).
add_link_options(-fno-lto)
# By default, the linker would write a dependency file into the build folder, which the jail forbids.
set(CMAKE_LINK_DEPENDS_USE_LINKER OFF)

# We use unity builds for our code because shared headers dominate compile time. Student files and patched files are
# compiled separately.
set(CMAKE_UNITY_BUILD ON)

# Editors use CMake's compilation database until ./lab writes a complete one (tools/compile-commands).
if(PROJECT_BINARY_DIR MATCHES "/build/(dev|debug)$" AND NOT EXISTS ${CMAKE_BINARY_DIR}/../compile_commands.json)
  file(CREATE_LINK ${CMAKE_MATCH_1}/compile_commands.json ${CMAKE_BINARY_DIR}/../compile_commands.json
       RESULT ignored SYMBOLIC)
endif()

# group_by_folder(TARGET FILES...): creates one unity group per folder.
function(group_by_folder target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  foreach(file IN LISTS ARGN)
    cmake_path(GET file PARENT_PATH folder)
    cmake_path(GET folder FILENAME part)
    set_source_files_properties(${file} PROPERTIES UNITY_GROUP ${part})
  endforeach()
endfunction()

# Solutions and the runtime can be tested with these. Graders are compiled once, without a sanitizer.
set(sanitizers address thread)
# The vptr check opens a pipe to test whether memory is readable, which causes false positives in tests that exhaust a
# server's file descriptors.
set(address_flags -fsanitize=address,undefined -fno-sanitize=vptr -fno-sanitize-recover=all -fno-omit-frame-pointer)
# ThreadSanitizer doesn't support memory fences, which Asio uses in addition to its locks.
set(thread_flags -fsanitize=thread -DASIO_DISABLE_FENCED_BLOCK -fno-omit-frame-pointer)
set(debug_flags -O0 -g2)  # no sanitizer, but built like one: for ./lab replay --gdb

# sanitize(TARGET SANITIZER): compiles the target's own files with the sanitizer.
function(sanitize target sanitizer)
  link_sanitizer(${target} ${sanitizer})
  compile_alone(${target})
  target_compile_options(${target} PRIVATE ${${sanitizer}_flags})
endfunction()

# link_sanitizer(TARGET SANITIZER): links a program of which some objects were compiled with the sanitizer.
function(link_sanitizer target sanitizer)
  set_target_properties(${target} PROPERTIES SANITIZED ON)
  target_link_options(${target} PRIVATE ${${sanitizer}_flags})
endfunction()

# Our code must be free of warnings, but student code doesn't have to be.
add_library(octet_warnings INTERFACE)
# With -Wpedantic, GCC 16 would ignore the precompiled headers.
target_compile_options(octet_warnings INTERFACE -Wall -Wextra $<$<CXX_COMPILER_ID:Clang>:-Wpedantic> -Wshadow -Wconversion)
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  # Unlike GCC's, Clang's -Wconversion includes sign conversions. Also, Debian's libraries use deprecated features.
  target_compile_options(octet_warnings INTERFACE -Wno-sign-conversion -Wno-deprecated-declarations)
else()
  # When optimizing, GCC reports false positives for std::string, empty optionals (bug 80635) and coroutine frames.
  target_compile_options(octet_warnings INTERFACE
    -Wno-array-bounds -Wno-free-nonheap-object -Wno-maybe-uninitialized -Wno-mismatched-new-delete -Wno-restrict
    -Wno-stringop-overflow -Wno-stringop-overread)
endif()
# In unity builds, GCC treats source files as headers and warns about types with internal linkage, while Clang reports
# shadowing across files.
target_compile_options(octet_warnings INTERFACE $<IF:$<CXX_COMPILER_ID:GNU>,-Wno-subobject-linkage,-Wno-shadow>)
add_library(octet_strict INTERFACE)
target_link_libraries(octet_strict INTERFACE octet_warnings)
# Limit -Werror to Clang 22, so that a newer compiler's warnings can't prevent grading.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION MATCHES "^22[.]")
  target_compile_options(octet_strict INTERFACE -Werror)
endif()
