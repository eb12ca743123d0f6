# A stage consists of the parts that its CMakeLists.txt has declared before this line (part.cmake):
#
#   add_stage(NUMBER 3 NAME partitioning NODES)
#
# NODES            its solutions are nodes, for the simulator and the other worlds
# SOCKETS, FILES   a sealed solution can open sockets, or shares files with its judge
# LIBRARIES ...    what else its solutions can use
# GRADED_WITH ...  libraries that only the graded tests use
#
# SOLUTION is starter, reference, or starter_on_reference, which uses our solutions of earlier stages. The targets are:
#
#   stageN              what a student builds without ./lab: grade_N_starter
#   stageN_SOLUTION     the solution as a library (solution.cmake)
#   grade_N_SOLUTION    the grader with all parts; ./lab links only some of its objects (tools/project/link.h)
#   grade_N_judge       the grader for sealed grading, with stubs instead of a solution
#   worker_N_SOLUTION   the solution as a program that the judge starts
#   grade_N_variants    the grader with all mutants and alternatives
#   grade_N_changes     the grader with the changes that ./lab test survivors makes
#
# grade_N_starter and grade_N_reference also exist with the suffixes _address and _thread, for the sanitizers, and _debug.
include(part)
include(describe)
include(solution)
include(grader)

# Sets stage_number and stage_solutions, for the applications and tests that follow.
function(add_stage)
  cmake_parse_arguments(STAGE "NODES;FILES;SOCKETS" "NUMBER;NAME" "LIBRARIES;GRADED_WITH" ${ARGN})
  set(n ${STAGE_NUMBER})
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  get_directory_property(parts OCTET_PARTS)
  set(header sockets)
  set(world octet_runtime ${STAGE_LIBRARIES})
  set(harness octet_grading)
  if(STAGE_NODES)
    set(header nodes)
    set(world octet_worlds ${STAGE_LIBRARIES})
    set(harness octet_trials)
  endif()

  describe_stage(json NUMBER ${n} NAME ${STAGE_NAME} NODES ${STAGE_NODES} FILES ${STAGE_FILES} SOCKETS ${STAGE_SOCKETS}
                 PARTS ${parts})
  add_grader(grader${n} FOLDER ${CMAKE_SOURCE_DIR}/graders/stage${n}-${STAGE_NAME} STAGE "${json}" PARTS ${parts}
             LIBRARIES ${harness} ${STAGE_GRADED_WITH} ${STAGE_LIBRARIES} OPTIMISED ${STAGE_NODES})
  add_my_tests(${n} ${STAGE_NAME} ${harness} ${STAGE_LIBRARIES})
  add_stubs(${n} ${world})
  link_program(grade_${n}_judge grader${n} judge${n})

  set(how HEADER ${header} PARTS ${parts} LIBRARIES ${world})
  find_files(stage_solutions RELATIVE ${here} ${here}/starter ${here}/reference)  # a released tree has no reference
  foreach(whose IN LISTS stage_solutions)
    add_graded_solution(${n} ${whose} WHOSE ${whose} EARLIER ${whose} ${how})
    add_sanitized_solutions(${n} ${whose} ${how})
    set_target_properties(grade_${n}_${whose} PROPERTIES EXCLUDE_FROM_ALL OFF)
  endforeach()
  used_parts(used ${parts})
  if(used AND starter IN_LIST stage_solutions)
    add_graded_solution(${n} starter_on_reference WHOSE starter EARLIER reference ${how})
  endif()
  if(EXISTS ${here}/mutants)
    add_variants(${n} ${how})
  endif()
  add_custom_target(stage${n} DEPENDS $<TARGET_NAME_IF_EXISTS:grade_${n}_starter>)

  set(stage_number ${n})
  set(stage_number ${n} PARENT_SCOPE)
  set(stage_solutions ${stage_solutions} PARENT_SCOPE)
  add_demos()
  add_stage_tests(${n} NODES ${STAGE_NODES} PARTS ${parts})
endfunction()

# add_graded_solution(NUMBER SOLUTION ...): the other arguments are those of add_solution().
function(add_graded_solution n solution)
  add_solution(stage${n}_${solution} ${ARGN})
  link_program(grade_${n}_${solution} stage${n}_${solution} grader${n} absent${n})
  link_program(worker_${n}_${solution} stage${n}_${solution} worker${n} absent${n})
  add_dependencies(worker_${n}_${solution} grade_${n}_judge octet_jail)
endfunction()

function(add_sanitized_solutions n whose)
  foreach(sanitizer IN LISTS sanitizers ITEMS debug)
    set(name ${n}_${whose}_${sanitizer})
    add_solution(stage${name} WHOSE ${whose} EARLIER ${whose} SANITIZER ${sanitizer} ${ARGN})
    link_program(grade_${name} stage${name} grader${n} absent${n})
    link_sanitizer(grade_${name} ${sanitizer})
  endforeach()
  # It has to see all synchronisation, the runtime's too.
  target_link_libraries(grade_${n}_${whose}_thread PRIVATE octet_sanitized_thread)
endfunction()

function(add_variants n)
  add_schemata_solution(variants${n} ${ARGN})
  add_schemata_solution(changes${n} CATALOGUE ${CMAKE_CURRENT_BINARY_DIR}/changes.md ${ARGN})
  link_program(grade_${n}_variants variants${n} grader${n})
  link_program(worker_${n}_variants variants${n} worker${n})
  link_program(grade_${n}_changes changes${n} grader${n})
endfunction()

# link_program(NAME LIBRARIES...): links all objects of these libraries, in this order. A solution comes first, because the
# linker keeps the first copy of an inline function, and a solution's copy has more checks.
function(link_program name)
  add_executable(${name} EXCLUDE_FROM_ALL)
  compile_alone(${name})
  foreach(library IN LISTS ARGN)
    get_property(objects TARGET ${library} PROPERTY OBJECTS)
    get_property(type TARGET ${library} PROPERTY TYPE)
    if(type STREQUAL OBJECT_LIBRARY)
      list(APPEND objects $<TARGET_OBJECTS:${library}>)
      target_link_libraries(${name} PRIVATE ${library})
    endif()
    target_sources(${name} PRIVATE ${objects})
  endforeach()
endfunction()
