# We precompile library headers because parsing them dominates compile time. Each target uses one file from headers/:
#
#   common.h           the default, without optimization
#   optimized.h        after optimize()
#   nodes.h sockets.h  solutions (solution.cmake)

# add_header(NAME[_SUFFIX] [OPTIONS ...] [LIBRARIES ...]): precompiles headers/NAME.h. Its users get the same options.
function(add_header name)
  cmake_parse_arguments(HEADER "" "" "OPTIONS;LIBRARIES" ${ARGN})
  file(CONFIGURE OUTPUT empty.cc CONTENT "")
  add_library(header_${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cc)

  string(REGEX REPLACE "_.*" "" stem ${name})
  set(header ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/headers/${stem}.h)
  if(precompiled_launcher)  # CMake's file with this #include has to be the same in every tree
    set(header <cmake/headers/${stem}.h>)
  endif()
  target_precompile_headers(header_${name} PRIVATE ${header})
  target_include_directories(header_${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(header_${name} PRIVATE ${HEADER_LIBRARIES})

  # Container images don't preserve file timestamps.
  target_compile_options(header_${name} PRIVATE
    ${HEADER_OPTIONS} "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
  set_target_properties(header_${name} PROPERTIES UNITY_BUILD OFF HEADER none HEADER_OPTIONS "${HEADER_OPTIONS}")
endfunction()

# use_header(TARGET NAME)
function(use_header target name)
  get_target_property(options header_${name} HEADER_OPTIONS)
  target_compile_options(${target} PRIVATE ${options})
  set_target_properties(${target} PROPERTIES HEADER ${name})
endfunction()

# optimize(TARGET): enables optimization. Reserve this for hot code, since it triples compile time.
function(optimize target)
  use_header(${target} optimized)
endfunction()

# compile_alone(TARGET): opts out of precompiled headers, for targets with incompatible options.
function(compile_alone target)
  set_target_properties(${target} PROPERTIES HEADER none)
endfunction()

# Clang can also compile the inline functions and templates of common.h once, into the library common_code.
function(add_common_code)
  set(header ${PROJECT_BINARY_DIR}/CMakeFiles/header_common.dir/cmake_pch.hxx.pch)
  target_compile_options(header_common PRIVATE -fpch-codegen -Wno-unused-command-line-argument)
  add_custom_command(
    OUTPUT common_code.o
    COMMAND ${precompiled_launcher} ${CMAKE_CXX_COMPILER} -ffunction-sections -fdata-sections -c ${header} -o common_code.o
    DEPENDS ${header}
    COMMENT "Compiling the templates of common.h"
    VERBATIM)

  add_library(common_code STATIC common_code.o)
  add_dependencies(common_code header_common)
  set_target_properties(common_code PROPERTIES LINKER_LANGUAGE CXX HEADER none)
  target_link_libraries(common_code PRIVATE octet_asio fmt::fmt GTest::gtest)

  # The linker keeps the first copy of a function, so common_code has to follow every optimized library. CMake lists
  # a program's direct dependencies before all indirect ones, which is why nothing depends on it directly.
  add_library(common_code_last INTERFACE)
  target_link_libraries(common_code_last INTERFACE common_code)
endfunction()

# share_headers(FOLDER): recursively assigns precompiled headers to targets. Call once, after declaring all targets.
function(share_headers folder)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    get_target_property(header ${target} HEADER)
    if(NOT header AND CMAKE_BUILD_TYPE STREQUAL Debug)
      set(header common)
    endif()
    if(NOT header OR header STREQUAL none OR type MATCHES "INTERFACE|UTILITY")
      continue()
    endif()

    target_precompile_headers(${target} REUSE_FROM header_${header})
    get_target_property(libraries header_${header} LINK_LIBRARIES)
    existing(common_code common_code_last)
    target_link_libraries(${target} PRIVATE ${libraries} ${common_code})
  endforeach()

  get_directory_property(folders DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(inner IN LISTS folders)
    share_headers(${inner})
  endforeach()
endfunction()

# Catch undefined behavior so that verdicts don't depend on luck (graders/harness/README.md). No sanitizer runtime is
# required, because runtime/support/undefined_behavior.cc reports the violations.
if(CMAKE_BUILD_TYPE STREQUAL Debug)
  set(checked -D_GLIBCXX_ASSERTIONS -ftrivial-auto-var-init=pattern -fno-sanitize-recover=all
    -fsanitize=return,integer-divide-by-zero,float-cast-overflow,shift-exponent
    # GCC's bool check rejects even harmless copies of uninitialized values. GCC also needs -fno-lifetime-dse to
    # preserve the fill pattern before a constructor runs.
    $<IF:$<CXX_COMPILER_ID:Clang>,-fsanitize=bool,-fno-lifetime-dse>)
  include(checked_iterators)
  check_iterators(checked)
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    # Filling large buffers with the pattern would commit memory for every idle connection.
    set(untouched_buffers -ftrivial-auto-var-init-max-size=1024)
  endif()
endif()

# Unoptimized simulations take 5 to 40 times as long, which is too close to their time limits.
set(optimized $<$<NOT:$<CONFIG:Release>>:-O1>)

add_header(common LIBRARIES octet_asio cereal::cereal CLI11::CLI11 fmt::fmt GTest::gtest nlohmann_json::nlohmann_json)
add_header(optimized OPTIONS ${optimized} LIBRARIES cereal::cereal fmt::fmt GTest::gtest)

# By default, compilers skip the middle of a template backtrace, which can be where the student's line is.
set(whole_errors -ftemplate-backtrace-limit=0)

# add_solution_headers(SUFFIX OPTIONS...): declares nodesSUFFIX and socketsSUFFIX, with these additional options.
function(add_solution_headers suffix)
  # Without -fno-finite-loops, Clang would remove an infinite loop that the grader should report.
  add_header(nodes${suffix} OPTIONS ${checked} ${optimized} -fno-finite-loops ${whole_errors} ${ARGN} LIBRARIES cereal::cereal fmt::fmt)
  add_header(sockets${suffix} OPTIONS ${checked} ${untouched_buffers} ${whole_errors} ${ARGN} LIBRARIES Asio::Asio)
endfunction()

add_solution_headers("" $<$<BOOL:${OCTET_DEBUG}>:-O0>)
add_header(sockets_optimized LIBRARIES Asio::Asio
           OPTIONS ${checked} ${untouched_buffers} ${optimized} -fno-finite-loops ${whole_errors} $<$<BOOL:${OCTET_DEBUG}>:-O0>)
foreach(sanitizer IN LISTS sanitizers ITEMS debug)
  add_solution_headers(_${sanitizer} ${${sanitizer}_flags})
endforeach()
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_BUILD_TYPE STREQUAL Debug AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS
   AND NOT OCTET_LINT)
  add_common_code()
endif()
