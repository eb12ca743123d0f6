# A stage consists of the parts that its CMakeLists.txt has declared before this line (part.cmake):
#
#   add_stage(NUMBER 3 NAME partitioning NODES)
#
# NODES            its solutions are nodes, for the simulator and the other worlds
# SOCKETS, FILES   a sealed solution can open sockets, or shares files with its judge
# LIBRARIES ...    what else its solutions can use
#
# Commands that need a build belong after this line, because report.cmake runs the earlier ones as a script.
#
# SOLUTION is starter, reference, reference_plain (if reference/plain/ exists), drill (while one is open), or
# starter_on_reference, which uses our solutions of earlier stages. A name like starter_with_3a3b_on_reference also
# borrows those parts of this stage. The targets are:
#
#   stageN, stage4-raft     the student's programs for all parts, and their runner
#   4a                      her program for one part
#   headersN                the precompiled headers that its solutions use
#   stageN_SOLUTION         the solution as a library (solution.cmake)
#   grade_N_SOLUTION.4a     a GoogleTest program with the tests of one part and the folders of the solution that it uses
#   grade_N_SOLUTION.my     a student's own tests, with the whole solution
#   grade_N_SOLUTION        the runner, which starts these programs and writes the scorecard
#   runnerN                 the same runner without any dependencies, so that ./lab can build just some of the parts
#   grade_N_judge.4a        for sealed grading: the tests of a part, with stubs instead of a solution
#   worker_N_starter.4a     the student's code for a part, as a program that its judge starts
#   grade_N_variants        one program with all tests, mutants and alternatives
#   worker_N_variants       the same for sealed grading, with grade_N_judge_variants
#
# The remaining targets exist once you, ./lab or CTest have listed them in the cache variable OCTET_EXTRA_TARGETS:
#
#   grade_N_SOLUTION.4a4i.my  her own tests, with just these parts and without the grader's helpers
#   grade_N_SOLUTION.4a.play  the server of ./lab play
#   worker_N_SOLUTION.4a      the worker of any other solution
#   PROGRAM.4a.given          a starter's program without the student's files; ./lab adds those of a submission
#   grade_N_changes           like grade_N_variants, with the changes that ./lab test survivors makes
#
# So do the solutions with the suffixes _on_reference, _address, _thread (sanitizers) and _debug (gdb).
include(part)
include(describe)
include(solution)
include(grader)

# Sets stage_number and stage_solutions, for the applications and tests that follow.
function(add_stage)
  cmake_parse_arguments(STAGE "NODES;FILES;SOCKETS" "NUMBER;NAME" "LIBRARIES" ${ARGN})
  set(n ${STAGE_NUMBER})
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  get_directory_property(parts OCTET_PARTS)
  cmake_path(GET here PARENT_PATH tree)
  set(grader_folder ${tree}/graders/stage${n}-${STAGE_NAME})
  find_files(catalogs ${grader_folder}/*/mutants.md ${grader_folder}/*/alternatives.md)  # a released tree has none

  set(header sockets)
  set(world octet_runtime octet_backports ${STAGE_LIBRARIES})
  set(harness octet_grading)
  if(STAGE_NODES)
    set(header nodes)
    set(world octet_worlds ${STAGE_LIBRARIES})
    set(harness octet_trials)
  endif()

  add_custom_target(headers${n})
  add_dependencies(headers${n} header_${header})
  foreach(id IN LISTS parts)
    read_part(${id} OPTIMIZED)
    if(part_optimized)
      add_dependencies(headers${n} header_sockets_optimized)
    endif()
  endforeach()

  describe_stage(json ${ARGN})
  add_grader(${n} FOLDER ${grader_folder} STAGE "${json}"
             LIBRARIES ${harness} ${STAGE_LIBRARIES} OPTIMIZED ${STAGE_NODES})
  add_my_tests(${n} ${STAGE_NAME} ${harness} ${STAGE_LIBRARIES})
  add_stubs(${n} ${world})

  link_runner(runner${n} ${n})
  foreach(sanitizer IN LISTS sanitizers)  # a runner sets the limits, which depend on the sanitizer
    if(OCTET_EXTRA_TARGETS MATCHES runner${n}_${sanitizer})
      link_runner(runner${n}_${sanitizer} ${n} SANITIZER ${sanitizer})
    endif()
  endforeach()

  add_graders(grade_${n}_judge ${n} PARTS ${parts} WITH judge${n})

  set(how HEADER ${header} PARTS ${parts} LIBRARIES ${world})
  find_files(stage_solutions RELATIVE ${here} ${here}/starter ${here}/reference)  # a released tree has no reference
  foreach(whose IN LISTS stage_solutions)
    add_graded_solution(${n} ${whose} WHOSE ${whose} EARLIER ${whose} ${how})
    add_instrumented_solutions(${n} ${whose} EARLIER ${whose} ${how})
    set_target_properties(grade_${n}_${whose} PROPERTIES EXCLUDE_FROM_ALL OFF)
  endforeach()

  parts_with_plain_reference(plain_parts ${parts})
  if(plain_parts)
    add_solution(stage${n}_reference_plain WHOSE reference/plain EARLIER reference ${how})
    add_graders(grade_${n}_reference_plain ${n} SOLUTION stage${n}_reference_plain PARTS ${plain_parts} WITH absent${n})
  endif()
  if(plain_parts AND OCTET_EXTRA_TARGETS MATCHES ${n}_reference_plain_address)
    add_solution(stage${n}_reference_plain_address WHOSE reference/plain EARLIER reference SANITIZER address ${how})
    add_graders(grade_${n}_reference_plain_address ${n} SOLUTION stage${n}_reference_plain_address SANITIZER address
                PARTS ${plain_parts} WITH absent${n})
  endif()

  find_files(drill_headers ${here}/drill/*/*.h ${here}/drill/*/*/*.h)
  if(drill_headers)
    add_graded_solution(${n} drill WHOSE drill EARLIER reference ${how} octet_chosen_variant)
    add_instrumented_solutions(${n} drill EARLIER reference ${how})
  endif()

  # The solutions that borrow from the reference are too many to declare, so we look for their names among the extras.
  string(REGEX MATCHALL "_${n}_[a-z_]*starter(_with_[0-9a-z]+)?_on_reference" borrowing "${OCTET_EXTRA_TARGETS}")
  list(TRANSFORM borrowing REPLACE ".*_starter" starter)
  list(REMOVE_DUPLICATES borrowing)
  foreach(solution IN LISTS borrowing)
    string(REGEX MATCHALL "[0-9][a-z]" borrowed ${solution})
    add_graded_solution(${n} ${solution} WHOSE starter EARLIER reference BORROWED ${borrowed} ${how})
    list(APPEND stage_solutions ${solution})
  endforeach()

  if(catalogs)
    add_variants(${n} "${catalogs}" ${how})
  endif()
  add_short_names(${n} ${STAGE_NAME} ${parts})

  set(stage_number ${n})
  set(stage_number ${n} PARENT_SCOPE)
  set(stage_solutions ${stage_solutions} PARENT_SCOPE)
  add_demos()
  if(n GREATER 0)  # stage 0 has its own test (tools/maintainer/selftest/template.cmake)
    add_stage_tests(${n} NODES ${STAGE_NODES} PARTS ${parts})
  endif()
endfunction()

# add_short_names(NUMBER NAME PARTS...): declares the targets that people type, and a line for target_help.cmake.
function(add_short_names n name)
  add_custom_target(stage${n} DEPENDS $<TARGET_NAME_IF_EXISTS:grade_${n}_starter>)
  add_custom_target(stage${n}-${name})
  add_dependencies(stage${n}-${name} stage${n})

  string(SUBSTRING "  stage${n}, stage${n}-${name}                  " 0 30 line)
  foreach(id IN LISTS ARGN)
    read_part(${id} LEFT_OUT)
    if(NOT part_left_out)
      add_custom_target(${id} DEPENDS $<TARGET_NAME_IF_EXISTS:grade_${n}_starter.${id}>)
      string(APPEND line " ${id}")
    endif()
  endforeach()
  set_property(GLOBAL APPEND_STRING PROPERTY OCTET_SHORT_NAMES "${line}\n")
endfunction()

# add_instrumented_solutions(NUMBER WHOSE ...): declares the requested builds of a solution for sanitizers and for gdb.
function(add_instrumented_solutions n whose)
  foreach(sanitizer IN LISTS sanitizers ITEMS debug)
    if(OCTET_EXTRA_TARGETS MATCHES ${n}_${whose}_${sanitizer})
      add_graded_solution(${n} ${whose}_${sanitizer} WHOSE ${whose} SANITIZER ${sanitizer} ${ARGN})
    endif()
  endforeach()
endfunction()

# add_graded_solution(NUMBER SOLUTION ...): forwards the remaining arguments to add_solution().
function(add_graded_solution n solution)
  cmake_parse_arguments(GRADED "" "WHOSE;EARLIER;HEADER;SANITIZER" "PARTS;BORROWED;LIBRARIES" ${ARGN})
  set(library stage${n}_${solution})
  add_solution(${library} ${ARGN})
  add_graders(grade_${n}_${solution} ${n} SOLUTION ${library} SANITIZER ${GRADED_SANITIZER} PARTS ${GRADED_PARTS} WITH absent${n})

  # A student's own tests can use her whole solution and the grader's helpers.
  solution_libraries(all ${library} ${GRADED_PARTS})
  get_property(helpers GLOBAL PROPERTY OCTET_GRADER_${n}_helpers)
  existing(helpers ${helpers})
  if(GRADED_WHOSE STREQUAL drill)  # drills contain only some parts, and the grader's helpers would give the bug away
    set(helpers)
    file(GLOB folders RELATIVE ${here}/drill ${here}/drill/*)
    list(TRANSFORM folders PREPEND ${library}.)
    existing(all ${folders} ${library}.common)
  endif()
  link_program(grade_${n}_${solution}.my ${all} ${helpers} my_tests${n} absent${n} SANITIZER ${GRADED_SANITIZER})

  string(REGEX MATCHALL "grade_${n}_${solution}[.][0-9a-z]+[.]my" programs "${OCTET_EXTRA_TARGETS}")
  list(REMOVE_DUPLICATES programs)
  foreach(program IN LISTS programs)
    string(REGEX MATCH "[.].*" suffix ${program})
    string(REGEX MATCHALL "[0-9][a-z]" ids ${suffix})
    list(JOIN GRADED_PARTS | declared)
    list(FILTER ids INCLUDE REGEX ${declared})  # the name may be older than a change to the parts
    solution_libraries(code ${library} ${ids})
    link_program(${program} ${code} my_tests${n} absent${n} SANITIZER ${GRADED_SANITIZER})
  endforeach()

  # The remaining programs are for sealed grading, which never uses a sanitizer. The starter always has its workers.
  set(wanted "worker_${n}_starter.;${OCTET_EXTRA_TARGETS}")
  if(GRADED_SANITIZER OR NOT wanted MATCHES _${n}_${solution}[.])
    return()
  endif()
  foreach(id IN LISTS GRADED_PARTS)
    solution_libraries(code ${library} ${id})
    if(wanted MATCHES worker_${n}_${solution}[.])
      link_program(worker_${n}_${solution}.${id} ${code} worker${n} absent${n})
    endif()

    if(wanted MATCHES ${n}_${solution}[.]..[.]given)
      read_part(${id} FOLDER)
      grader_libraries(tests ${n} ${part_folder})
      foreach(own IN LISTS GRADED_PARTS)
        read_part(${own} FOLDER)
        list(REMOVE_ITEM code ${library}.${part_folder})
      endforeach()
      link_program(grade_${n}_${solution}.${id}.given ${code} ${tests} absent${n})
      link_program(worker_${n}_${solution}.${id}.given ${code} worker${n} absent${n})
    endif()
  endforeach()
endfunction()

# add_graders(NAME NUMBER [SOLUTION library] [SANITIZER address] PARTS ... WITH libraries...): the runner NAME, and the
# program NAME.ID of each part. A solution comes first, because the linker keeps the first copy of an inline function, and a
# solution's copy has more checks.
function(add_graders name n)
  cmake_parse_arguments(LINKED "" "SOLUTION;SANITIZER" "PARTS;WITH" ${ARGN})
  link_runner(${name} ${n} SANITIZER ${LINKED_SANITIZER})

  foreach(id IN LISTS LINKED_PARTS)
    read_part(${id} FOLDER LEFT_OUT)
    solution_libraries(code "${LINKED_SOLUTION}" ${id})
    grader_libraries(tests ${n} ${part_folder})
    link_program(${name}.${id} ${code} ${tests} ${LINKED_WITH} SANITIZER ${LINKED_SANITIZER})
    if(NOT part_left_out)
      add_dependencies(${name} ${name}.${id})
    endif()
  endforeach()
endfunction()

# link_runner(NAME NUMBER [SANITIZER address]): after stage 1, a runner starts the program that explains a failed run.
function(link_runner name n)
  link_program(${name} grader${n}.main ${ARGN})
  if(TARGET explain_run AND NOT n EQUAL 1)
    add_dependencies(${name} explain_run)
  endif()
endfunction()

# solution_libraries(VARIABLE SOLUTION PARTS...): the object libraries of a solution that these parts link.
function(solution_libraries variable solution)
  set(names)
  foreach(id IN LISTS ARGN)
    linked_folders(folders ${id})
    list(APPEND names ${folders})
  endforeach()
  list(TRANSFORM names PREPEND "${solution}.")
  existing(libraries ${names})

  if(solution)
    string(REGEX REPLACE "^stage._" "" earlier ${solution})
    # A class may have only the plain reference, and a student's runs must be the same at home as in class.
    string(REGEX REPLACE ".*_on_reference" reference/plain earlier ${earlier})
    string(REPLACE drill reference earlier ${earlier})
    # The instrumented builds of an earlier stage exist only on demand, so we link its ordinary one.
    string(REGEX REPLACE "_(address|thread|debug)$" "" earlier ${earlier})
    run_libraries(others ${earlier} ${ARGN})
    list(APPEND libraries ${others})
  endif()
  set(${variable} ${libraries} PARENT_SCOPE)
endfunction()

# run_libraries(VARIABLE SOLUTION PARTS...): the object libraries of earlier stages that these parts name with RUNS.
function(run_libraries variable solution)
  set(all)
  foreach(id IN LISTS ARGN)
    read_part(${id} RUNS)
    foreach(earlier IN LISTS part_runs)
      string(SUBSTRING ${earlier} 0 1 n)
      available_solution(whose ${earlier} ${solution})
      string(REPLACE / _ whose ${whose})
      solution_libraries(libraries stage${n}_${whose} ${earlier})
      list(APPEND all ${libraries} absent${n})
    endforeach()
  endforeach()
  set(${variable} ${all} PARENT_SCOPE)
endfunction()

function(add_variants n catalogs)
  add_schemata_solution(variants${n} CATALOGS ${catalogs} ${ARGN})

  grader_libraries(tests ${n} all)
  link_program(grade_${n}_judge_variants ${tests} judge${n})

  run_libraries(earlier reference ${parts})
  list(APPEND tests ${earlier})
  link_program(grade_${n}_variants variants${n} ${tests})
  link_program(worker_${n}_variants variants${n} ${earlier} worker${n})

  if(OCTET_EXTRA_TARGETS MATCHES grade_${n}_changes)
    add_schemata_solution(changes${n} CATALOGS ${CMAKE_CURRENT_BINARY_DIR}/changes.md ${ARGN})
    link_program(grade_${n}_changes changes${n} ${tests})
  endif()
endfunction()

# link_program(NAME LIBRARIES... [MAIN library] [SANITIZER address]): links these object libraries, in this order. MAIN
# replaces the main() of a grader.
function(link_program name)
  cmake_parse_arguments(PROGRAM "" "MAIN;SANITIZER" "" ${ARGN})
  if(PROGRAM_MAIN)
    list(TRANSFORM PROGRAM_UNPARSED_ARGUMENTS REPLACE "^grader.[.]main$" ${PROGRAM_MAIN})
  endif()

  add_executable(${name} EXCLUDE_FROM_ALL)
  compile_alone(${name})
  list(REMOVE_DUPLICATES PROGRAM_UNPARSED_ARGUMENTS)
  target_link_libraries(${name} PRIVATE ${PROGRAM_UNPARSED_ARGUMENTS})

  if(PROGRAM_SANITIZER)
    link_sanitizer(${name} ${PROGRAM_SANITIZER})
  endif()
  if(PROGRAM_SANITIZER STREQUAL thread)
    target_link_libraries(${name} PRIVATE octet_sanitized_thread)  # it has to see the runtime's locks, too
  endif()
endfunction()
