# The Octet:: targets, for a system outside the course (docs/learn/library.md).

# add_public_library(NAME LIBRARIES...): declares Octet::NAME, which stands for these libraries of ours.
function(add_public_library name)
  set(target octet_public_${name})
  add_library(${target} INTERFACE)
  add_library(Octet::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  target_link_libraries(${target} INTERFACE ${ARGN})
endfunction()

add_public_library(node octet_codec fmt::fmt)
target_compile_features(octet_public_node INTERFACE cxx_std_23)
target_link_options(octet_public_node INTERFACE LINKER:--gc-sections)  # common_code refers to functions that Debian lacks
target_include_directories(octet_public_node INTERFACE $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>)

add_public_library(checkers Octet::node octet_history)
add_public_library(tcp Octet::node octet_tcp)
add_public_library(testing Octet::node octet_trials octet_process)

# A test program starts explain_run and draw_run, and links neither, so that no picture can affect a verdict.
find_files(page_files RECURSE ${PROJECT_SOURCE_DIR}/viewer/page/* ${PROJECT_SOURCE_DIR}/viewer/experiment/dom.js)
add_custom_command(
  OUTPUT viewer.html
  COMMAND bash ${PROJECT_SOURCE_DIR}/viewer/assemble > viewer.html
  DEPENDS ${PROJECT_SOURCE_DIR}/viewer/assemble ${PROJECT_SOURCE_DIR}/cmake/inline-page ${page_files}
  COMMENT "Assembling the viewer"
  VERBATIM)
add_executable(draw_run draw_run.cc viewer.html)
target_link_libraries(draw_run PRIVATE octet_files octet_view octet_strict fmt::fmt)

add_dependencies(octet_public_testing draw_run explain_run)
foreach(program draw_run explain_run)
  add_executable(Octet::${program} ALIAS ${program})
endforeach()

# These definitions are evaluated in the test program's own project.
target_compile_definitions(octet_public_testing INTERFACE
  OCTET_MY_TESTS_STAGE=0
  OCTET_SOURCE_DIR="$<TARGET_PROPERTY:SOURCE_DIR>"
  OCTET_EXPLAINER="$<TARGET_FILE:Octet::explain_run>"
  OCTET_DRAW_RUN="$<TARGET_FILE:Octet::draw_run>")
target_sources(octet_public_testing INTERFACE
  $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/test_main.cc>
  $<INSTALL_INTERFACE:share/octet/test_main.cc>)

if(PROJECT_IS_TOP_LEVEL)
  add_folders(tests)
endif()
