# The Octet:: targets, for a system outside the course (docs/learn/library.md). FetchContent configures nothing but this
# folder, so it uses none of the course's functions, and its archives share no compiled code with the course.
include(dependencies.cmake)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR " Octet requires GCC 16, but ${CMAKE_CXX_COMPILER} has version ${CMAKE_CXX_COMPILER_VERSION}")
endif()

# octet_add_archive(NAME [COLD] FILES patterns... [WITHOUT regex]): declares octet_lib_NAME as one unity build.
#
# We optimize in every build type, or simulations would take 5 to 40 times as long. A project that fetches us waits for
# the compiler in each new build folder, so it gets -O2 only in a release. COLD code runs once per failure, and optimizing
# it would only slow down the build.
function(octet_add_archive name)
  cmake_parse_arguments(ARCHIVE "COLD" "WITHOUT" "FILES" ${ARGN})
  string(REPLACE "[" "[[]" tree ${PROJECT_SOURCE_DIR})
  list(TRANSFORM ARCHIVE_FILES PREPEND ${tree}/)
  file(GLOB sources ${ARCHIVE_FILES})
  list(FILTER sources EXCLUDE REGEX "/([.][^/]*|main[.]cc)$")
  if(ARCHIVE_WITHOUT)
    list(FILTER sources EXCLUDE REGEX ${ARCHIVE_WITHOUT})
  endif()

  set(target octet_lib_${name})
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  target_include_directories(${target} BEFORE PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_definitions(${target} PRIVATE OCTET_LIBRARY)
  target_compile_features(${target} PUBLIC cxx_std_23)
  set_target_properties(${target} PROPERTIES
    EXPORT_NAME internal_${name} OUTPUT_NAME octet_${name} POSITION_INDEPENDENT_CODE ON CXX_SCAN_FOR_MODULES OFF
    UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 HEADER none EXPORT_COMPILE_COMMANDS OFF)

  # Another project's warnings are no concern of ours.
  target_compile_options(${target} PRIVATE -w -g0 -fno-semantic-interposition)
  if(ARCHIVE_COLD)
    target_compile_options(${target} PRIVATE -O0)
  elseif(PROJECT_IS_TOP_LEVEL)
    target_compile_options(${target} PRIVATE -O2)
  else()
    target_compile_options(${target} PRIVATE $<IF:$<CONFIG:Release>,-O2,-O1>)
  endif()
endfunction()

# octet_publish(NAME): makes an archive known as Octet::NAME.
function(octet_publish name)
  add_library(Octet::${name} ALIAS octet_lib_${name})
  set_target_properties(octet_lib_${name} PROPERTIES EXPORT_NAME ${name})
endfunction()

foreach(component node checkers tcp testing)
  octet_find_dependencies(missing_for_${component} ${component} TO_BUILD)
  if(missing_for_${component})
    list(JOIN missing_for_${component} ", " missing)
    message(STATUS "Octet::${component} is unavailable, because it needs ${missing}")
  endif()
endforeach()
if(missing_for_node)
  return()
endif()

set(headers ${CMAKE_CURRENT_BINARY_DIR}/include)
set(copy_headers ${CMAKE_COMMAND} -DTREE=${PROJECT_SOURCE_DIR} -DOUTPUT=${headers} -P ${CMAKE_CURRENT_LIST_DIR}/copy_headers.cmake)
add_custom_command(
  OUTPUT include.stamp
  COMMAND ${copy_headers}
  DEPENDS copy_headers.cmake
  DEPFILE ${headers}.d
  COMMENT "Copying Octet's headers"
  VERBATIM)
add_custom_target(octet_headers DEPENDS include.stamp)
if(NOT PROJECT_IS_TOP_LEVEL)  # an editor needs them before the first build
  execute_process(COMMAND ${copy_headers} COMMAND_ERROR_IS_FATAL ANY)
endif()

octet_add_archive(node FILES runtime/*.cc runtime/codec/*.cc runtime/text/*.cc runtime/type_erasure/*.cc)
target_include_directories(octet_lib_node SYSTEM INTERFACE $<BUILD_INTERFACE:${headers}> $<INSTALL_INTERFACE:include>)
target_link_libraries(octet_lib_node PUBLIC cereal::cereal)
add_dependencies(octet_lib_node octet_headers)
octet_publish(node)
if(missing_for_checkers)
  return()
endif()

set(json $<BUILD_LOCAL_INTERFACE:nlohmann_json::nlohmann_json>)
octet_add_archive(trace COLD FILES runtime/trace/*.cc runtime/storage/replace_file.cc runtime/support/print_buffer.cc)
target_link_libraries(octet_lib_trace PUBLIC Octet::node PRIVATE fmt::fmt ${json})

set(search linearizability.cc explain/unique_pieces.cc explain/value_text.cc explain/violation.cc)
list(TRANSFORM search PREPEND checker/linearizability/)
octet_add_archive(linearizability FILES ${search} checker/linearizability/models/*.cc)
target_link_libraries(octet_lib_linearizability PUBLIC Octet::node PRIVATE fmt::fmt ${json})

list(JOIN search | search)
octet_add_archive(checkers WITHOUT ${search} FILES
  checker/*.cc checker/linearizability/*.cc checker/linearizability/explain/*.cc checker/linearizability/formats/*.cc)
octet_add_archive(transactions FILES checker/transactions/*.cc)
target_link_libraries(octet_lib_transactions PUBLIC octet_lib_checkers PRIVATE fmt::fmt ${json})
target_link_libraries(octet_lib_checkers
  PUBLIC octet_lib_linearizability octet_lib_trace octet_lib_transactions PRIVATE fmt::fmt ${json})
octet_publish(checkers)

if(NOT missing_for_tcp)
  octet_add_archive(tcp WITHOUT replace_file FILES
    runtime/crash/*.cc runtime/net/*.cc runtime/resp/words.cc runtime/storage/*.cc runtime/support/asio.cc runtime/tcp/*.cc
    runtime/tls/*.cc)
  target_link_libraries(octet_lib_tcp
    PUBLIC octet_lib_trace Asio::Asio
    PRIVATE fmt::fmt Isal::isal OpenSSL::SSL $<BUILD_LOCAL_INTERFACE:CLI11::CLI11> ${json} ${CMAKE_DL_LIBS})
  octet_publish(tcp)

  add_executable(octet_lib_certificates EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/runtime/tls/main.cc)
  target_include_directories(octet_lib_certificates PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(octet_lib_certificates PRIVATE Octet::tcp)
  set_target_properties(octet_lib_certificates PROPERTIES OUTPUT_NAME octet_certificates HEADER none EXPORT_COMPILE_COMMANDS OFF)
endif()

if(NOT missing_for_testing)
  octet_add_archive(worlds FILES
    runtime/minimize/*.cc runtime/model_checker/*.cc runtime/sim/*.cc testing/*.cc testing/nemesis/*.cc testing/system/*.cc)
  target_link_libraries(octet_lib_worlds PUBLIC octet_lib_linearizability octet_lib_trace PRIVATE fmt::fmt)

  file(GLOB_RECURSE page_files ${PROJECT_SOURCE_DIR}/viewer/page/*)
  add_custom_command(
    OUTPUT viewer_page.cc
    COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/embed-viewer viewer_page.cc
    DEPENDS embed-viewer ../viewer/assemble ../viewer/experiment/dom.js ../cmake/inline-page ${page_files}
    COMMENT "Assembling Octet's viewer"
    VERBATIM)

  octet_add_archive(testing COLD WITHOUT "/(checked_run|cycle)[.]cc$" FILES
    runtime/terminal/screen.cc testing/report/*.cc viewer/*.cc viewer/explain/*.cc viewer/picture/*.cc)

  # The linker takes main() from this archive only if the program has none.
  set(main ${PROJECT_SOURCE_DIR}/testing/googletest/main.cc)
  target_sources(octet_lib_testing PRIVATE ${main} viewer_page.cc)
  set_source_files_properties(${main} viewer_page.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(octet_lib_testing
    PUBLIC octet_lib_worlds fmt::fmt $<TARGET_NAME_IF_EXISTS:GTest::gtest> PRIVATE Sodium::Sodium ZLIB::ZLIB ${json})
  octet_publish(testing)
endif()

if(PROJECT_IS_TOP_LEVEL)
  include(install.cmake)
  add_folders(tests)
else()
  cmake_language(DEFER DIRECTORY ${CMAKE_SOURCE_DIR} CALL octet_find_googletest)
endif()
