# Compiles a stage's graded tests and the stubs that connect them to a solution.

# add_grader(NUMBER FOLDER path STAGE json LIBRARIES ... OPTIMIZED flag) defines these object libraries:
#
#   graderN.FOLDER          a folder of the tests; the files beside these folders are the folder "common"
#   graderN.FOLDER.helpers  if OPTIMIZED or if the folder uses the simulator, the folder's non-test files
#   graderN.main            main(), with the list of all tests
#
# Folders with their own CMakeLists.txt are skipped. Dependencies are declared in uses.cmake with tests_use(). That file can
# also list `optimized_folders`, whose tests do their work themselves instead of in helpers.
function(add_grader n)
  cmake_parse_arguments(GRADER "" "FOLDER;STAGE;OPTIMIZED" "LIBRARIES" ${ARGN})
  include(${GRADER_FOLDER}/uses.cmake OPTIONAL)

  find_files(files RECURSE RELATIVE ${GRADER_FOLDER} ${GRADER_FOLDER}/*.cc)
  foreach(file IN LISTS files)
    cmake_path(GET file PARENT_PATH folder)
    if(NOT folder)
      set(folder common)
    elseif(EXISTS ${GRADER_FOLDER}/${folder}/CMakeLists.txt)
      continue()
    endif()

    # Choose the library that the file belongs to.
    set(library grader${n}.${folder})
    set_property(GLOBAL APPEND PROPERTY OCTET_GRADER_${n}_all ${folder})
    reachable(packages OCTET_GRADER_${n}_% ${folder})
    if(NOT file MATCHES "_test[.]cc$")
      if(GRADER_OPTIMIZED OR octet_trials IN_LIST packages)
        string(APPEND library .helpers)
      endif()
      set_property(GLOBAL APPEND PROPERTY OCTET_GRADER_${n}_helpers ${library})
    endif()

    # The first file of a library declares it.
    if(NOT TARGET ${library})
      add_library(${library} OBJECT EXCLUDE_FROM_ALL)
      set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)

      set(of_other_stages ${packages})
      list(FILTER of_other_stages INCLUDE REGEX "^grader")
      set_property(GLOBAL APPEND PROPERTY OCTET_GRADER_${n}_helpers ${of_other_stages})

      list(FILTER packages INCLUDE REGEX "^octet_")
      target_link_libraries(${library} PRIVATE ${GRADER_LIBRARIES} ${packages} octet_strict)
      if(library MATCHES "[.]helpers$" OR folder IN_LIST optimized_folders)
        optimize(${library})
      endif()
    endif()
    target_sources(${library} PRIVATE ${GRADER_FOLDER}/${file})
  endforeach()

  list(TRANSFORM files PREPEND ${GRADER_FOLDER}/)
  add_grader_main(grader${n}.main "${GRADER_STAGE}" ${files})
endfunction()

# tests_use(FOLDER OTHERS...): declares that FOLDER depends on libraries or on other folders of this grader.
function(tests_use folder)
  set_property(GLOBAL PROPERTY OCTET_GRADER_${n}_${folder} ${ARGN})
endfunction()

# grader_libraries(VARIABLE NUMBER FOLDER): collects the object libraries needed to test FOLDER, which can be "all".
# Helpers come first because they are optimized and the linker keeps the first copy of a function.
function(grader_libraries variable n folder)
  reachable(names OCTET_GRADER_${n}_% ${folder} common)
  list(TRANSFORM names REPLACE ".+" grader${n}.\\0.helpers OUTPUT_VARIABLE helpers)
  list(TRANSFORM names PREPEND grader${n}. OUTPUT_VARIABLE tests)
  list(FILTER names INCLUDE REGEX "^grader")  # those of another stage
  if(n GREATER 1)
    list(APPEND helpers octet_strings)
  endif()
  existing(libraries ${helpers} ${names} ${tests})
  set(${variable} ${libraries} grader${n}.main PARENT_SCOPE)
endfunction()

# add_grader_main(NAME STAGE SOURCES...): generates a main() that describes the stage and lists every test in SOURCES,
# including those that aren't linked.
function(add_grader_main name stage)
  configure_file(${CMAKE_SOURCE_DIR}/graders/harness/runner/main.cc.in main.cc @ONLY)

  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/list_tests.cmake)
  set(list ${CMAKE_CURRENT_BINARY_DIR}/graded_tests.inc)
  add_custom_command(
    OUTPUT ${list}
    COMMAND ${CMAKE_COMMAND} "-DSOURCES=${ARGN}" -DOUTPUT=${list} -P ${script}
    DEPENDS ${script} ${ARGN}
    COMMENT "Listing the tests of ${name}"
    VERBATIM)

  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/main.cc ${list})
  target_link_libraries(${name} PRIVATE octet_grading octet_strict)
endfunction()

# add_my_tests(NUMBER NAME LIBRARIES...): compiles student-written tests and their main() into the object library
# my_testsN. Errors in these tests can't break a grader, since graders don't link them.
function(add_my_tests number name)
  set(target my_tests${number})
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/graders/harness/runner/my_tests_main.cc)

  find_files(files RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/my-tests/*.cc)
  foreach(file IN LISTS files)
    if(EXISTS "${file}")  # a broken link would stop the configuration
      target_sources(${target} PRIVATE "${file}")
    endif()
  endforeach()

  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_compile_definitions(${target} PRIVATE OCTET_MY_TESTS_STAGE=${number} OCTET_MY_TESTS_NAME="${name}")
  target_link_libraries(${target} PRIVATE ${ARGN} fmt::fmt octet_student octet_debuggable)
endfunction()

# write_stubs(HEADERS FOLDER): generates stubs from solution.h headers (graders/harness/stubs/). judge.cc is the proxy for
# a sealed solution, worker.cc is the dispatch table, and absent.cc has placeholders for unlinked parts.
function(write_stubs headers folder)
  string(REPLACE "${CMAKE_SOURCE_DIR}/" "" interface "${headers}")
  add_custom_command(
    OUTPUT ${folder}/judge.cc ${folder}/worker.cc ${folder}/absent.cc
    COMMAND write_stubs ${folder} ${interface}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS write_stubs ${headers}
    COMMENT "Writing the stubs of ${interface}"
    VERBATIM)
endfunction()

# add_stubs(NUMBER LIBRARIES...): the object libraries absentN, judgeN and workerN.
function(add_stubs number)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/stubs)
  find_files(headers RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/api/solution.h)  # a part may have its own, in api/FOLDER/
  write_stubs("${headers}" ${folder})

  foreach(stub absent judge worker)
    add_library(${stub}${number} OBJECT EXCLUDE_FROM_ALL ${folder}/${stub}.cc)
    target_link_libraries(${stub}${number} PUBLIC ${ARGN})
  endforeach()

  foreach(side judge worker)
    target_link_libraries(${side}${number} PUBLIC octet_${side})
    add_dependencies(${side}${number} absent${number})  # otherwise make would write the stubs twice at once
    optimize(${side}${number})
  endforeach()
endfunction()
