# Compiles the graded tests of a stage, and what stands between them and a solution.

# add_grader(NAME FOLDER path STAGE json PARTS ... LIBRARIES ... OPTIMISED flag) defines:
#
#   NAME.FOLDER          object library: a folder of the tests
#   NAME.common          object library: the files beside these folders
#   NAME.FOLDER.oracles  object library: if OPTIMISED, the files of a folder that are no tests
#   NAME                 object library with main(); its property OBJECTS lists the others
function(add_grader name)
  cmake_parse_arguments(GRADER "" "FOLDER;STAGE;OPTIMISED" "PARTS;LIBRARIES" ${ARGN})
  find_files(files RECURSE RELATIVE ${GRADER_FOLDER} ${GRADER_FOLDER}/*.cc)
  set(groups)
  foreach(file IN LISTS files)
    get_filename_component(group ${file} DIRECTORY)
    if(NOT group)
      set(group common)
    endif()
    if(GRADER_OPTIMISED AND NOT file MATCHES "_test[.]cc$")
      string(APPEND group .oracles)
    endif()
    list(APPEND groups ${group})
    list(APPEND sources_${group} ${GRADER_FOLDER}/${file})
  endforeach()
  foreach(id IN LISTS GRADER_PARTS)
    read_part(${id} FOLDER BORROWS)
    foreach(borrowed IN LISTS part_borrows)
      find_files(file ${CMAKE_SOURCE_DIR}/graders/${borrowed}.cc)  # a release removes what no test needs
      if(file)
        list(APPEND groups ${part_folder}.borrowed)
        list(APPEND sources_${part_folder}.borrowed ${file})
      endif()
    endforeach()
  endforeach()

  list(TRANSFORM files PREPEND ${GRADER_FOLDER}/)
  add_grader_main(${name} "${GRADER_STAGE}" ${files})
  target_link_libraries(${name} PUBLIC ${GRADER_LIBRARIES} PRIVATE octet_strict)
  list(REMOVE_DUPLICATES groups)
  set(objects)
  foreach(group IN LISTS groups)
    add_library(${name}.${group} OBJECT EXCLUDE_FROM_ALL ${sources_${group}})
    set_target_properties(${name}.${group} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    target_link_libraries(${name}.${group} PRIVATE ${GRADER_LIBRARIES} octet_strict)
    if(group MATCHES "[.](oracles|borrowed)$")
      optimise(${name}.${group})
      list(PREPEND objects $<TARGET_OBJECTS:${name}.${group}>)  # the linker keeps the first copy of a function
    else()
      list(APPEND objects $<TARGET_OBJECTS:${name}.${group}>)
    endif()
  endforeach()
  set_property(TARGET ${name} PROPERTY OBJECTS ${objects})
endfunction()

# add_grader_main(NAME STAGE SOURCES...): main() knows the stage, and all tests of these sources, even if they are not linked.
function(add_grader_main name stage)
  configure_file(${CMAKE_SOURCE_DIR}/graders/harness/main.cc.in main.cc @ONLY)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/list_tests.cmake)
  set(list ${CMAKE_CURRENT_BINARY_DIR}/graded_tests.inc)
  add_custom_command(
    OUTPUT ${list}
    COMMAND ${CMAKE_COMMAND} "-DSOURCES=${ARGN}" -DOUTPUT=${list} -P ${script}
    DEPENDS ${script} ${ARGN}
    COMMENT "Listing the tests of ${name}"
    VERBATIM)
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/main.cc ${list})
endfunction()

# add_my_tests(NUMBER NAME LIBRARIES...): the library my_testsN has a student's own tests and their main(). No target
# depends on it, so it cannot break a grader. ./lab links it (tools/project/link.h).
function(add_my_tests number name)
  set(target my_tests${number})
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/graders/harness/my_tests_main.cc)
  find_files(files RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/my-tests/*.cc)
  foreach(file IN LISTS files)
    if(EXISTS "${file}")  # a broken link would stop the configuration
      target_sources(${target} PRIVATE "${file}")
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_compile_definitions(${target} PRIVATE OCTET_MY_TESTS_STAGE=${number} OCTET_MY_TESTS_NAME="${name}")
  target_link_libraries(${target} PRIVATE ${ARGN} fmt::fmt octet_student)
endfunction()

# write_stubs(HEADER FOLDER): writes three files for this api/solution.h (tools/stubs/). FOLDER/judge.cc stands for a sealed
# solution, worker.cc is a table of its functions, and absent.cc stands for the parts that are not linked.
function(write_stubs header folder)
  file(RELATIVE_PATH interface ${CMAKE_SOURCE_DIR} ${header})
  add_custom_command(
    OUTPUT ${folder}/judge.cc ${folder}/worker.cc ${folder}/absent.cc
    COMMAND write_stubs ${interface} ${folder}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS write_stubs ${header}
    COMMENT "Writing the stubs of ${interface}"
    VERBATIM)
endfunction()

# add_stubs(NUMBER LIBRARIES...): the object libraries absentN, judgeN and workerN.
function(add_stubs number)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/stubs)
  write_stubs(${CMAKE_CURRENT_SOURCE_DIR}/api/solution.h ${folder})
  foreach(stub absent judge worker)
    add_library(${stub}${number} OBJECT EXCLUDE_FROM_ALL ${folder}/${stub}.cc)
    target_link_libraries(${stub}${number} PUBLIC ${ARGN})
  endforeach()
  foreach(side judge worker)
    target_link_libraries(${side}${number} PUBLIC octet_${side})
    add_dependencies(${side}${number} absent${number})  # otherwise make would write the stubs twice at once
    optimise(${side}${number})
  endforeach()
endfunction()
