# Registers tests with CTest. By default, it runs the graded tests on the student's code, while our own tests have the
# presets `selftest` and `soak`. Every test builds what it needs, but none installs packages. The labels are:
#
#   4a, stage4, runtime, ...   what a test is about
#   units, mutants, asan, ...  its suite
#   graded                     a graded test, on the student's code
#   axe                        it needs axe-core, which tools/packages/test-axe.npm pins
#   quick                      ./lab test runs it
#   gate                       every pull request has to pass it, as it does all quick tests
#   soak                       only the nightly soak runs it (docs/maintain/testing.md)
#
# register_test() adds `all` to a test outside the soak, and `common` to one that belongs to no stage.

# add_unit_tests(NAME FILES... LIBRARIES ... [LABELS ...] [PROGRAMS MACRO=target ...])
#
# A program with GoogleTest's main(). Each MACRO is the path of a program that the tests start.
function(add_unit_tests name)
  cmake_parse_arguments(TEST "" "" "LIBRARIES;LABELS;PROGRAMS" ${ARGN})
  list(GET TEST_UNPARSED_ARGUMENTS 0 first)
  cmake_path(ABSOLUTE_PATH first)
  if(NOT EXISTS ${first} AND NOT EXISTS ${CMAKE_SOURCE_DIR}/tools/maintainer/selftest)
    return()  # a students' tree
  endif()

  add_executable(${name} ${TEST_UNPARSED_ARGUMENTS})
  target_link_libraries(${name} PRIVATE ${TEST_LIBRARIES} octet_strict GTest::gtest_main)
  define_programs(${name} ${TEST_PROGRAMS})
  add_program_test(${name} COMMAND ${name} --gtest_brief=1 LABELS ${TEST_LABELS})
endfunction()

# define_programs(NAME MACRO=target...): builds these programs before the target NAME, and gives it their paths.
function(define_programs name)
  foreach(program IN LISTS ARGN)
    string(REPLACE "=" ";" program ${program})
    list(POP_FRONT program macro)
    target_compile_definitions(${name} PRIVATE ${macro}="$<TARGET_FILE:${program}>")
    add_dependencies(${name} ${program})
  endforeach()
endfunction()

# add_program_test(NAME COMMAND target arguments... [LABELS ...]): a unit test that is a whole program. It counts as
# skipped if GoogleTest has skipped one of its cases.
function(add_program_test name)
  cmake_parse_arguments(TEST "" "" "COMMAND;LABELS" ${ARGN})
  list(POP_FRONT TEST_COMMAND program)
  unit_labels(labels ${TEST_LABELS})
  register_test(units.${name}
                COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/run-unit-test ${name}.log $<TARGET_FILE:${program}> ${TEST_COMMAND}
                BUILDS ${program} LABELS ${labels})
endfunction()

# add_skipped_test(NAME REASON): registers a placeholder for unit tests that can't be built on this machine.
function(add_skipped_test name reason)
  unit_labels(labels)
  register_test(units.${name} SKIP "${reason}" LABELS ${labels})
endfunction()

# add_stage_tests(NUMBER NODES flag PARTS ...)
function(add_stage_tests n)
  cmake_parse_arguments(TESTED "" "NODES" "PARTS" ${ARGN})
  if(TARGET grade_${n}_starter)
    add_graded_tests(${n} ${TESTED_PARTS})
  endif()

  if(NOT TARGET grade_${n}_variants)
    return()
  endif()
  foreach(id IN LISTS TESTED_PARTS)
    add_part_tests(${n} ${id} ${TESTED_NODES})
  endforeach()
  add_lab_test(my_tests.${n} COMMAND lab_grade grade ${n} --reference --my-tests BUILDS lab_grade grade_${n}_reference.my
               LABELS my_tests stage${n})
  if(n GREATER 1)
    add_suite(attacks.${n} attacks --only ^4${n} BUILDS grade_${n}_judge LABELS stage${n} soak)
  endif()
endfunction()

# add_part_tests(NUMBER ID HAS_NODES)
function(add_part_tests n id has_nodes)
  read_part(${id} FOLDER HEADLINE MAIN_PATH)
  set(labels LABELS ${id} stage${n})
  set(soak_if_elective)
  if(NOT part_main_path)
    set(soak_if_elective soak)
  endif()

  add_grade_tests(${n} ${id})
  add_sanitizer_tests(${n} ${id} ${has_nodes})

  set(variants BUILDS grade_${n}_variants)
  add_suite(mutants.${id} mutants ${id} ${variants} ${labels} ${soak_if_elective} PROPERTIES PROCESSORS 2)
  add_suite(seeds.${id} grades mutants ${id} --seeds 3 SUITE seeds ${variants} ${labels} soak
            PROPERTIES PROCESSORS 2 TIMEOUT 7200)

  add_suite(sealed.${id} grades ${id} --only reference --sealed SUITE sealed ${labels} ${soak_if_elective}
            BUILDS runner${n} grade_${n}_reference.${id} grade_${n}_judge.${id} worker_${n}_reference.${id})
  add_suite(sealed-starter.${id} grades ${id} --only starter --sealed SUITE sealed ${labels} soak
            BUILDS runner${n} grade_${n}_judge.${id} worker_${n}_starter.${id})
  add_suite(sealed-mutants.${id} mutants ${id} --sealed SUITE sealed ${labels} soak
            ${variants} grade_${n}_judge_variants worker_${n}_variants)

  # A stage has only one folder for drills, in which checkpoints are compiled, too.
  set(as_drill PROPERTIES RESOURCE_LOCK drill)
  find_files(drills ${grader_folder}/${part_folder}/drills.yaml)
  if(drills)
    add_suite(drills.${id} drills ${id} ${labels} ${soak_if_elective} ${as_drill})
  endif()
  if(part_main_path)
    add_suite(checkpoints.${id} checkpoints ${id} ${labels} ${as_drill})
  endif()

  if(has_nodes OR id STREQUAL 8k)
    add_suite(pictures.${id} tours figures puzzles ${id} SUITE pictures ${labels} ${soak_if_elective}
              ${variants} grade_${n}_reference.${id} puzzles_main)
  endif()
endfunction()

# add_grade_tests(NUMBER ID): the starter has to score nothing, and each of our solutions everything.
function(add_grade_tests n id)
  set(of_starter)
  set(of_reference)
  if(n EQUAL 1)
    set(of_starter quick)
  endif()
  if(n EQUAL 1 OR part_headline)
    set(of_reference quick)
  elseif(part_main_path)
    set(of_reference gate)
  endif()

  foreach(whose starter reference)
    add_suite(${whose}.${id} grades ${id} --only ${whose} --seeds 1 BUILDS runner${n} grade_${n}_${whose}.${id}
              ${labels} ${of_${whose}})
  endforeach()
  if(TARGET grade_${n}_reference_plain.${id})
    add_suite(reference.plain.${id} grades ${id} --only plain BUILDS runner${n} grade_${n}_reference_plain.${id} ${labels})
  endif()

  # These tests build one after another, so a high cost makes CTest begin with them.
  set(of_gcc)
  if(id STREQUAL 4a)
    set(of_gcc gate)
  endif()
  add_suite(gcc.${id} grades ${id} --gcc SUITE gcc BUILDS runner${n} grade_${n}_reference.${id} ${labels} ${of_gcc}
            PROPERTIES RESOURCE_LOCK gcc COST 1000 TIMEOUT 3600)
endfunction()

# add_sanitizer_tests(NUMBER ID HAS_NODES)
function(add_sanitizer_tests n id has_nodes)
  add_suite(asan.${id} grades ${id} --only reference --sanitizer address SUITE asan ${labels} soak
            BUILDS runner${n}_address grade_${n}_reference_address.${id})
  if(TARGET grade_${n}_reference_plain.${id})
    add_suite(asan.plain.${id} grades ${id} --only plain --sanitizer address SUITE asan ${labels} soak
              BUILDS runner${n}_address grade_${n}_reference_plain_address.${id})
  endif()
  if(NOT has_nodes)
    add_suite(tsan.${id} grades ${id} --only reference --sanitizer thread SUITE tsan ${labels} soak
              BUILDS runner${n}_thread grade_${n}_reference_thread.${id})
  endif()
endfunction()

# add_demo_test(ID COMMAND NEEDS...): runs the demo that offer_demo() declares on the untouched starter.
function(add_demo_test id command)
  if(NOT TARGET grade_${stage_number}_variants)
    return()  # a students' tree
  endif()

  read_part(${id} FOLDER EXTENDS MAIN_PATH)
  set(labels demos ${id} stage${stage_number})
  if(NOT part_main_path)
    list(APPEND labels soak)
  endif()

  set(own ${part_folder})
  foreach(extended IN LISTS part_extends)
    read_part(${extended} FOLDER)
    list(APPEND own ${part_folder})
  endforeach()
  linked_folders(others ${id} ${ARGN})
  list(JOIN own | own)
  list(JOIN others | others)
  string(JOIN | ids ${id} ${part_extends})

  add_lab_test(demo.${id} COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/selftest/demo ${ids} ${own} ${others} "${command}"
               LABELS ${labels} PROPERTIES RESOURCE_LOCK ports)
endfunction()

# add_graded_tests(NUMBER PARTS...): has CTest discover the graded tests of these parts each time it starts.
function(add_graded_tests n)
  set(script "include([=[${CMAKE_CURRENT_FUNCTION_LIST_DIR}/discover_tests.cmake]=])\n")
  string(APPEND script "read_test_names([=[${grader_folder}]=])\n")

  foreach(id IN LISTS ARGN)
    read_part(${id} LEFT_OUT SUITES)
    if(NOT part_left_out)
      set(program grade_${n}_starter.${id})
      add_build_fixture(${program})
      list(JOIN part_suites | suites)
      string(APPEND script "discover_tests(${id} [=[${CMAKE_CURRENT_BINARY_DIR}/${program}]=] ${suites})\n")
    endif()
  endforeach()

  file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/graded_tests.cmake "${script}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/graded_tests.cmake)
endfunction()

# add_suite(NAME ARGUMENTS... [SUITE label] ...): runs `./lab test ARGUMENTS`. The first argument is a suite of
# tools/maintainer/selftest/suite.cc, and the default label. The other options are those of register_test().
function(add_suite name suite)
  cmake_parse_arguments(RUN "" "SUITE" "BUILDS;LABELS;PROPERTIES" SUITE ${suite} ${ARGN})
  add_lab_test(${name} COMMAND lab_staff test ${suite} ${RUN_UNPARSED_ARGUMENTS} BUILDS lab_staff ${RUN_BUILDS}
               LABELS ${RUN_SUITE} ${RUN_LABELS} PROPERTIES ${RUN_PROPERTIES})
endfunction()

# add_lab_test(NAME ...): like register_test(), for tests that run the lab program and therefore require build/dev.
function(add_lab_test name)
  set(skip)
  if(NOT CMAKE_BINARY_DIR MATCHES "/build/dev$")
    set(skip SKIP "this test needs the preset dev")
  endif()
  register_test(${name} ${ARGN} ${skip} ENV LAB_ROOT=${CMAKE_SOURCE_DIR} PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endfunction()

# register_test(NAME COMMAND ... LABELS ... [OPTIONS...])
#
# BUILDS      the targets that it needs, which become its fixtures
# ENV         variables, as NAME=value
# PROPERTIES  those of CTest, such as RESOURCE_LOCK ports if it listens on fixed ports
# SKIP        a reason to skip it. It is also skipped if its command ends with status 77.
function(register_test name)
  cmake_parse_arguments(NEW "" "SKIP" "COMMAND;BUILDS;ENV;LABELS;PROPERTIES" ${ARGN})
  if(NEW_SKIP)
    set(NEW_COMMAND sh -c [[echo "$0" && exit 77]] "${NEW_SKIP}")
    set(NEW_BUILDS)
  endif()

  list(POP_FRONT NEW_COMMAND program)
  if(program IN_LIST NEW_BUILDS)
    set(program $<TARGET_FILE:${program}>)
  endif()
  add_test(NAME ${name} COMMAND env OCTET_NO_INSTALL=1 ${NEW_ENV} ${program} ${NEW_COMMAND} CONFIGURATIONS selftest)
  foreach(target IN LISTS NEW_BUILDS)
    add_build_fixture(${target} CONFIGURATIONS selftest)
  endforeach()

  if(quick IN_LIST NEW_LABELS)
    list(APPEND NEW_LABELS gate)
  endif()
  if(NOT soak IN_LIST NEW_LABELS)
    list(APPEND NEW_LABELS all)
  endif()
  if(NOT NEW_LABELS MATCHES stage[0-9])
    list(APPEND NEW_LABELS common)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${NEW_LABELS}" FIXTURES_REQUIRED "${NEW_BUILDS}" SKIP_RETURN_CODE 77
                       TIMEOUT 1800 ${NEW_PROPERTIES})
endfunction()

# add_build_fixture(TARGET OPTIONS...): a fixture with the name of the target, which builds it under the lock of ./lab.
function(add_build_fixture target)
  get_property(is_known GLOBAL PROPERTY OCTET_FIXTURE_${target})
  if(is_known)
    return()
  endif()
  set_property(GLOBAL PROPERTY OCTET_FIXTURE_${target} ON)

  add_test(NAME build.${target}
           COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/build-target ${CMAKE_COMMAND} ${CMAKE_BINARY_DIR} ${target}
           WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} ${ARGN})
  set_tests_properties(build.${target} PROPERTIES FIXTURES_SETUP ${target} RESOURCE_LOCK build)
endfunction()

# folder_label(VARIABLE): the stage of the current folder, or its top folder.
function(folder_label variable)
  file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  if(folder MATCHES "stage[0-9]+")
    set(label ${CMAKE_MATCH_0})
  else()
    string(REGEX REPLACE "/.*" "" label "${folder}")
  endif()
  set(${variable} ${label} PARENT_SCOPE)
endfunction()

# unit_labels(VARIABLE MORE...): the labels of a unit test in the current folder.
function(unit_labels variable)
  folder_label(labels)
  if(labels MATCHES "^(runtime|checker|graders|stage1)$")
    list(APPEND labels quick)
  endif()
  set(${variable} units ${labels} ${ARGN} PARENT_SCOPE)
endfunction()
