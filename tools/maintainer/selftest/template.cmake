# ./lab test template adds a part as an instructor would, but to an empty stage 0 in the build folder. That stage shares
# everything that is already compiled, and ./lab doesn't list it.
add_suite(template template
          BUILDS runner0 grade_0_starter.0a grade_0_reference.0a grade_0_judge.0a worker_0_reference.0a worker_0_starter.0a
                 grade_0_variants)
if(NOT OCTET_EXTRA_TARGETS MATCHES "runner0|_0_")
  return()
endif()

set(template ${CMAKE_SOURCE_DIR}/template)
find_files(files RECURSE ${template}/*)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${files})

set(tree ${CMAKE_BINARY_DIR}/template)
file(REMOVE_RECURSE ${tree})
file(WRITE ${tree}/stage0-trial/api/solution.h "// The part has its own.\n")
file(WRITE ${tree}/stage0-trial/CMakeLists.txt "add_stage(NUMBER 0 NAME trial NODES)\ninclude_directories(..)\n")
execute_process(COMMAND ${template}/add-part 0a new-part ${tree} OUTPUT_QUIET RESULT_VARIABLE status)
if(status EQUAL 0)
  add_subdirectory(${tree}/stage0-trial ${CMAKE_BINARY_DIR}/stage0-trial EXCLUDE_FROM_ALL)
endif()
