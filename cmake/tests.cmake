# Registers tests with CTest. By default, it runs the graded tests on the student's code, while the project's own tests
# belong to the preset `selftest`. Every test builds what it needs, but none installs packages. The labels are:
#
#   4a, stage4, runtime, ...   what a test is about
#   units, mutants, asan, ...  its suite
#   graded                     a graded test, on the student's code
#   axe                        it needs axe-core, which tools/packages/test-axe.npm pins
#   quick                      ./lab test runs it
#   manual                     it is expensive, so it runs only on request

# add_unit_tests(NAME FILES... LIBRARIES ... [LABELS ...] [PROGRAMS MACRO=target ...])
#
# A program with GoogleTest's main(). Each MACRO is the path of a program that the tests start.
function(add_unit_tests name)
  cmake_parse_arguments(TEST "" "" "LIBRARIES;LABELS;PROGRAMS" ${ARGN})
  list(GET TEST_UNPARSED_ARGUMENTS 0 first)
  get_filename_component(first ${first} ABSOLUTE)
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
                BUILDS ${program} LABELS ${labels} PROPERTIES COST 15 TIMEOUT 1200)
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
               LABELS my_tests stage${n} PROPERTIES COST 20)
  if(n GREATER 1)
    add_suite(attacks.${n} attacks --only 4${n} SHARES grade_${n}_judge LABELS stage${n}
              READS lab_staff whole-stage-${n} graders/attacks/* PROPERTIES COST 200)
  endif()
endfunction()

# add_part_tests(NUMBER ID HAS_NODES)
function(add_part_tests n id has_nodes)
  read_part(${id} FOLDER HEADLINE MAIN_PATH)
  set(labels LABELS ${id} stage${n})
  set(reference grade_${n}_reference.${id})
  set(sealing judge${n} worker${n} octet_judge octet_worker)

  foreach(whose starter reference)
    set(quick)
    if(n EQUAL 1 OR (part_headline AND whose STREQUAL "reference"))
      set(quick quick)
    endif()
    add_suite(${whose}.${id} grades ${id} --only ${whose} --seeds 1 BUILDS runner${n} grade_${n}_${whose}.${id} ${labels} ${quick})
  endforeach()

  existing(plain grade_${n}_reference_plain.${id})
  if(plain)
    add_suite(reference.plain.${id} grades ${id} --only plain --seeds 10 BUILDS runner${n} ${plain} ${labels}
              PROPERTIES COST 40)
    add_suite(asan.plain.${id} grades ${id} --only plain --sanitizer address SUITE asan ${labels} PROPERTIES COST 30
              SHARES runner${n}_address grade_${n}_reference_plain_address.${id} READS ${plain})
  endif()

  add_suite(sealed.${id} grades ${id} --sealed SUITE sealed ${labels} PROPERTIES COST 20
            BUILDS runner${n} ${reference} READS grade_${n}_starter.${id} ${sealing}
            SHARES grade_${n}_judge.${id} worker_${n}_starter.${id} worker_${n}_reference.${id})
  add_suite(asan.${id} grades ${id} --only reference --sanitizer address SUITE asan ${labels} PROPERTIES COST 30
            SHARES runner${n}_address grade_${n}_reference_address.${id} READS ${reference})

  set(variants SHARES grade_${n}_variants READS ${reference} write_schemata octet_chosen_variant
               graders/stage${n}-*/${part_folder}/*.md)
  add_suite(mutants.${id} mutants ${id} ${variants} ${labels} PROPERTIES COST 60 RUN_SERIAL ON)
  add_suite(sealed-mutants.${id} mutants ${id} --sealed SUITE sealed ${variants} ${sealing} ${labels}
            SHARES grade_${n}_judge_variants worker_${n}_variants PROPERTIES COST 40)

  find_files(drills ${grader_folder}/${part_folder}/drills.yaml)
  if(drills)
    add_suite(drills.${id} drills ${id} ${labels} PROPERTIES COST 50 RUN_SERIAL ON
              READS ${reference} ${plain} octet_drill */selftest/drills.cc graders/stage${n}-*/${part_folder}/*
                    viewer/page/* viewer/tests/cards.js stage${n}-*/lessons/${id}-*/cards/*)
  endif()

  if(part_main_path)
    add_suite(checkpoints.${id} checkpoints ${id} ${labels} PROPERTIES COST 60 RUN_SERIAL ON
              READS ${reference} ${plain} octet_drill */selftest/checkpoints.cc graders/stage${n}-*/checkpoints.md
                    graders/stage${n}-*/mutants.md graders/stage${n}-*/plain.md "*/lessons/${id}-*#structure")
  endif()
  if(has_nodes OR id STREQUAL 8k)
    add_suite(pictures.${id} tours figures puzzles ${id} SUITE pictures ${labels} PROPERTIES COST 40
              ${variants} lab_staff puzzles_main graders/stage${n}-*/mutants.md */lessons/${id}-*
              SHARES grade_${n}_reference)
  endif()
  if(NOT has_nodes)
    add_suite(tsan.${id} grades ${id} --only reference --sanitizer thread SUITE tsan ${labels} PROPERTIES COST 40
              SHARES runner${n}_thread grade_${n}_reference_thread.${id} READS ${reference} octet_tcp)
  endif()
endfunction()

# add_demo_test(ID COMMAND NEEDS...): runs the demo that offer_demo() declares on the untouched starter.
function(add_demo_test id command)
  if(NOT TARGET grade_${stage_number}_variants)
    return()  # a students' tree
  endif()

  read_part(${id} FOLDER EXTENDS)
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
               LABELS demos ${id} stage${stage_number} READS whole-lab whole-stage-${stage_number} */selftest/demo
               PROPERTIES COST 20 RESOURCE_LOCK ports TIMEOUT 900)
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
# A suite outside of selftest/graders/ must add lab_staff to its READS.
function(add_suite name suite)
  cmake_parse_arguments(RUN "" "SUITE" "BUILDS;SHARES;READS;LABELS;PROPERTIES" SUITE ${suite} ${ARGN})
  add_lab_test(${name} COMMAND lab_staff test ${suite} ${RUN_UNPARSED_ARGUMENTS} BUILDS ${RUN_BUILDS}
               SHARES lab_staff ${RUN_SHARES} LABELS ${RUN_SUITE} ${RUN_LABELS} PROPERTIES ${RUN_PROPERTIES}
               READS ${RUN_READS} octet_lab octet_jail */selftest/graders/* */selftest/suite.cc */selftest/test.cc)
endfunction()

# add_lab_test(NAME ...): like register_test(), for tests that run the lab program and therefore require build/dev.
function(add_lab_test name)
  set(skip)
  if(NOT CMAKE_BINARY_DIR MATCHES "/build/dev$")
    set(skip SKIP "this test needs the preset dev")
  endif()
  register_test(${name} ${ARGN} ${skip} ENV LAB_ROOT=${CMAKE_SOURCE_DIR} PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
endfunction()

# register_test(NAME COMMAND ... LABELS ... [OPTIONS...]): ./lab test runs it again only when BUILDS or READS have changed.
#
# BUILDS      the targets that it runs
# SHARES      more targets, of which it uses only the pieces that READS names. Targets declared on demand belong here.
# READS       what else can affect its verdict: targets, and patterns for files (tools/maintainer/selftest/incremental/)
# ENV         variables, as NAME=value
# PROPERTIES  those of CTest; ./lab test observes COST (in seconds), RUN_SERIAL, TIMEOUT and WORKING_DIRECTORY.
#             With RESOURCE_LOCK ports, it gives the test a network namespace.
# SKIP        a reason to skip it. It is also skipped if its command ends with status 77.
function(register_test name)
  cmake_parse_arguments(NEW "" "SKIP" "COMMAND;BUILDS;SHARES;READS;ENV;LABELS;PROPERTIES" ${ARGN})
  if(NEW_SKIP)
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/skip-test "${NEW_SKIP}" CONFIGURATIONS selftest)
  else()
    set(targets ${NEW_BUILDS} ${NEW_SHARES})
    list(POP_FRONT NEW_COMMAND program)
    if(program IN_LIST targets)
      set(program $<TARGET_FILE:${program}>)
    endif()
    add_test(NAME ${name} COMMAND env ${NEW_ENV} ${program} ${NEW_COMMAND} CONFIGURATIONS selftest)

    foreach(target IN LISTS targets)
      add_build_fixture(${target} CONFIGURATIONS selftest)
    endforeach()
    list(APPEND NEW_READS ${NEW_BUILDS})
    list(TRANSFORM NEW_READS PREPEND OCTET_READS=)  # CTest doesn't list custom properties
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED "${targets}" ENVIRONMENT "${NEW_READS}" ${NEW_PROPERTIES})
  endif()

  set_tests_properties(${name} PROPERTIES LABELS "${NEW_LABELS}" SKIP_RETURN_CODE 77
                       ENVIRONMENT_MODIFICATION OCTET_NO_INSTALL=set:1)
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
