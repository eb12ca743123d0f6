# Parts and the stage that they make. These declarations are the only table of them:
#
#   add_part(3c single-leader "Leader and followers" POINTS 16 HOURS 9
#            SUITES Followers FailOver Sessions)
#   add_stage(NUMBER 3 NAME partitioning NODES)
#
# A part's second word names its folders and its page:
#
#   starter/single-leader/      what a student edits, helper files included
#   reference/single-leader/    the same files, finished
#   mutants/single-leader.md    mistakes that its tests must notice
#   graders/stage3-partitioning/single-leader/   its tests
#   3c-single-leader.md         its page
#
# SUITES lists its test suites in the order in which a student meets them. CHALLENGE makes the points
# a bonus. KEPT_BACK 5 says that 5 of its points are graded by tests that this tree does not have; ./lab
# release writes it. It also writes LEFT_OUT: the course skips the part, so its files are compiled but not graded.
# USES 2a lets the part include what part 2a of an earlier stage holds: "clocks/lamport_clock.h".
# NEEDS 4c names further parts that a student must have done first, for ./lab plan.
# HAS_FOLDERS says that the part's folder holds folders, whose files include each other by names like "election/raft.h".
# NODES says that the stage's solutions are nodes, for the simulator and the other worlds. LIBRARIES lists
# what else they can use, and GRADED_WITH what only the graded tests use.
#
# For stage N and each SOLUTION (starter, reference) add_stage() defines what follows. The starter uses
# the student's own solutions of earlier stages, starter_on_reference those of their references.
#
#   stageN_SOLUTION        object library: the student's files and api/seam/
#   graderN                object library: the graded tests
#   grade_N_SOLUTION       the grader as a program
#   demo_N_WHAT_SOLUTION   demo/WHAT.cc as a program for people; WHAT_node for a cluster
#   stageN                 what a student builds without ./lab: grade_N_starter
#
# stageN_SOLUTION and grade_N_SOLUTION also exist with the suffixes _address and _thread, for the
# sanitizers, and those of the starter with the suffix _measured, for ./lab compare.
#
# A solution can run in a process of its own, apart from its judge (graders/dsl/sealed/):
#
#   grade_N_judge          the grader with stubs instead of a solution
#   worker_N_SOLUTION      the solution as a program that the judge starts
#
# Such a program can open sockets only if the stage says SOCKETS, and shares files with its judge if it says FILES.
#
# grade_N_variants and worker_N_variants can be each mutant and each alternative, and grade_N_changes each change that
# ./lab test holes makes. build/PRESET/stages.json tells ./lab about all stages and parts.
include(GoogleTest)

function(add_part id folder title)
  cmake_parse_arguments(PART "CHALLENGE;HAS_FOLDERS;LEFT_OUT" "POINTS;KEPT_BACK;HOURS" "SUITES;USES;NEEDS" ${ARGN})
  foreach(needed POINTS HOURS SUITES)
    if(NOT PART_${needed})
      message(FATAL_ERROR "part ${id} lacks ${needed}")
    endif()
  endforeach()
  if(NOT PART_KEPT_BACK)
    set(PART_KEPT_BACK 0)
  endif()
  math(EXPR points_here "${PART_POINTS} - ${PART_KEPT_BACK}")
  get_property(taken GLOBAL PROPERTY OCTET_PART_FOLDERS)
  if(folder IN_LIST taken)
    message(FATAL_ERROR "two parts have the folder ${folder}, so #include \"${folder}/...\" is ambiguous")
  endif()
  set_property(GLOBAL APPEND PROPERTY OCTET_PART_FOLDERS ${folder})
  set_property(GLOBAL PROPERTY OCTET_PART_${id} ${CMAKE_CURRENT_SOURCE_DIR} ${folder})
  set(part_uses ${part_uses} ${PART_USES} PARENT_SCOPE)
  set(challenge false)
  if(PART_CHALLENGE)
    set(challenge true)
  endif()
  set(has_folders false)
  if(PART_HAS_FOLDERS)
    set(has_folders true)
    set(part_roots ${part_roots} ${folder} PARENT_SCOPE)
  endif()
  set(left_out false)
  if(PART_LEFT_OUT)
    set(left_out true)
  endif()
  list(JOIN PART_SUITES "\", \"" suites)
  set(needs ${PART_USES} ${PART_NEEDS})
  list(TRANSFORM needs REPLACE "(.+)" "\"\\1\"")
  list(JOIN needs ", " needs)
  string(CONCAT json "{\"id\": \"${id}\", \"folder\": \"${folder}\", \"title\": \"${title}\", "
                     "\"points\": ${points_here}, \"hours\": ${PART_HOURS}, \"challenge\": ${challenge}, "
                     "\"has_folders\": ${has_folders}, \"left_out\": ${left_out}, \"needs\": [${needs}], "
                     "\"suites\": [\"${suites}\"]}")
  string(CONCAT code "{.id = \"${id}\", .title = \"${title}\", .points = ${PART_POINTS}, "
                     ".suites = {\"${suites}\"}, .challenge = ${challenge}, "
                     ".page = \"${id}-${folder}.md\", .kept_back = ${PART_KEPT_BACK}}")
  set(part_folders ${part_folders} ${folder} PARENT_SCOPE)
  set(parts_json ${parts_json} ${json} PARENT_SCOPE)
  if(NOT PART_LEFT_OUT)
    set(parts_code ${parts_code} ${code} PARENT_SCOPE)
  elseif(NOT PART_CHALLENGE)
    set(points_left_out "${points_left_out} + ${PART_POINTS}" PARENT_SCOPE)
  endif()
endfunction()

function(add_stage)
  cmake_parse_arguments(STAGE "NODES;FILES;SOCKETS" "NUMBER;NAME" "LIBRARIES;GRADED_WITH" ${ARGN})
  set(world octet_runtime)
  set(grading octet_grading)
  set(processes)
  set(common_headers <fmt/format.h> ${CMAKE_SOURCE_DIR}/graders/dsl/graded_test.h)
  if(STAGE_NODES)
    set(world octet_worlds)
    set(grading octet_trials)
    set(processes octet_tcp)
    list(APPEND common_headers ${CMAKE_SOURCE_DIR}/graders/dsl/world/simulate.h)
  endif()
  list(APPEND world ${STAGE_LIBRARIES})
  list(APPEND grading ${STAGE_GRADED_WITH} ${STAGE_LIBRARIES})
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  set(n ${STAGE_NUMBER})
  describe_stage()

  find_files(seam ${here}/api/seam/*.cc)
  include_one_by_one(student_seam ${seam})
  set_source_files_properties(${student_seam} PROPERTIES COMPILE_OPTIONS "-O1")  # it is not the student's
  # A released tree has no reference/.
  find_files(solutions RELATIVE ${here} ${here}/starter ${here}/reference)
  foreach(solution ${solutions})
    add_solution(${solution} ${solution} ${solution})
    add_measured(${solution})
  endforeach()

  find_files(grader RECURSE ${CMAKE_SOURCE_DIR}/graders/stage${n}-${STAGE_NAME}/*.cc)
  add_library(grader${n} OBJECT ${grader} ${main})
  target_link_libraries(grader${n} PUBLIC ${grading} PRIVATE octet_strict)
  group_by_folder(grader${n} ${grader})
  target_compile_options(grader${n} PRIVATE ${optimised})  # grading is to be quick in everyday work, too
  parse_once(grader${n} ${common_headers} ${here}/api/solution.h)
  add_judge()
  foreach(solution ${solutions})
    add_grader_program(${solution})
    add_worker(${solution})
    foreach(sanitizer ${sanitizers})
      add_grader_program(${solution}_${sanitizer} EXCLUDE_FROM_ALL)
      if(${sanitizer} STREQUAL thread)  # it has to see all synchronisation, the runtime's too
        target_link_libraries(grade_${n}_${solution}_${sanitizer} PRIVATE octet_sanitized_${sanitizer})
      endif()
      link_sanitizer(grade_${n}_${solution}_${sanitizer} ${sanitizer})
    endforeach()
  endforeach()
  add_custom_target(stage${n})
  if(TARGET grade_${n}_starter)
    add_dependencies(stage${n} grade_${n}_starter)
  endif()
  find_used_parts(reference)
  if(used_includes AND EXISTS ${here}/starter)
    add_solution(starter_on_reference starter reference)
    add_measured(starter_on_reference)
    add_grader_program(starter_on_reference EXCLUDE_FROM_ALL)
    add_worker(starter_on_reference)
  endif()

  find_files(demos ${here}/demo/*.cc)
  foreach(demo ${demos})
    get_filename_component(what ${demo} NAME_WE)
    foreach(solution ${solutions})
      # ./lab run builds a student's demo when somebody wants to see it.
      set(seldom)
      if(${solution} STREQUAL starter AND "reference" IN_LIST solutions)
        set(seldom EXCLUDE_FROM_ALL)
      endif()
      add_executable(demo_${n}_${what}_${solution} ${seldom} ${demo}
                                                   $<TARGET_OBJECTS:stage${n}_${solution}>)
      target_include_directories(demo_${n}_${what}_${solution} PRIVATE ${here}/${solution})
      target_link_libraries(demo_${n}_${what}_${solution}
                            PRIVATE ${world} ${processes} octet_strict CLI11::CLI11 fmt::fmt)
    endforeach()
  endforeach()
  if(EXISTS ${here}/mutants)
    add_variants()
  endif()
endfunction()

# Writes the stage down for its grader, as `main`, and for ./lab.
macro(describe_stage)
  list(JOIN parts_code ",\n              " code)
  set(main ${CMAKE_CURRENT_BINARY_DIR}/main.cc)
  file(CONFIGURE OUTPUT ${main} CONTENT [[
#include "graders/dsl/stage.h"

int main(int argc, char** argv) {
  const octet::grading::Stage stage{
      .number = @n@,
      .name = "@STAGE_NAME@",
      .parts = {@code@},
      .left_out = 0@points_left_out@};
  return octet::grading::grade(stage, argc, argv);
}
]] @ONLY)
  set(nodes false)
  if(STAGE_NODES)
    set(nodes true)
  endif()
  set(files false)
  if(STAGE_FILES)
    set(files true)
  endif()
  set(sockets false)
  if(STAGE_SOCKETS)
    set(sockets true)
  endif()
  list(JOIN parts_json ",\n   " parts)
  set(uses ${part_uses})
  list(TRANSFORM uses REPLACE "(.+)" "\"\\1\"")
  list(JOIN uses ", " uses)
  string(CONCAT json "{\"number\": ${n}, \"name\": \"${STAGE_NAME}\", \"nodes\": ${nodes}, "
                     "\"files\": ${files}, \"sockets\": ${sockets}, \"uses\": [${uses}], \"parts\": [\n   ${parts}]}")
  set_property(GLOBAL APPEND PROPERTY OCTET_STAGES "${json}")
endmacro()

# write_stubs(HEADER FOLDER): FOLDER/judge.cc stands for a solution with this api/solution.h, and
# FOLDER/worker.cc is a table of the same functions.
function(write_stubs header folder)
  file(RELATIVE_PATH interface ${CMAKE_SOURCE_DIR} ${header})
  add_custom_command(
    OUTPUT ${folder}/judge.cc ${folder}/worker.cc
    COMMAND write_stubs ${interface} ${folder}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    DEPENDS write_stubs ${header}
    COMMENT "Writing the stubs of ${interface}"
    VERBATIM)
endfunction()

# Makes the judge of sealed grading, and what every worker of the stage has in common.
macro(add_judge)
  set(stubs ${CMAKE_CURRENT_BINARY_DIR}/stubs)
  write_stubs(${here}/api/solution.h ${stubs})
  add_executable(grade_${n}_judge EXCLUDE_FROM_ALL ${stubs}/judge.cc $<TARGET_OBJECTS:grader${n}>)
  target_link_libraries(grade_${n}_judge PRIVATE octet_judge ${grading} octet_warnings)
  add_library(worker${n} OBJECT EXCLUDE_FROM_ALL ${stubs}/worker.cc)
  target_link_libraries(worker${n} PRIVATE octet_worker ${world} octet_warnings)
  foreach(program grade_${n}_judge worker${n})
    target_compile_options(${program} PRIVATE ${optimised})
  endforeach()
endmacro()

# Links a solution with the main function that serves a judge.
macro(add_worker solution)
  add_executable(worker_${n}_${solution} EXCLUDE_FROM_ALL $<TARGET_OBJECTS:stage${n}_${solution}>
                                                        $<TARGET_OBJECTS:worker${n}>)
  target_link_libraries(worker_${n}_${solution} PRIVATE octet_worker ${world})
  add_dependencies(worker_${n}_${solution} grade_${n}_judge octet_jail)
endmacro()

# Links the graded tests with a solution. Its objects come first, because the linker keeps the first copy
# of an inline function, which a sanitizer may have changed.
macro(add_grader_program solution)
  add_executable(grade_${n}_${solution} ${ARGN} $<TARGET_OBJECTS:stage${n}_${solution}>
                                                $<TARGET_OBJECTS:grader${n}>)
  target_link_libraries(grade_${n}_${solution} PRIVATE ${grading})
endmacro()

# Makes the object libraries of a solution: every file in the folders of its parts, which are in `whose`,
# and of the parts that they use, which are in `used`.
macro(add_solution solution whose used)
  set(sources)
  foreach(folder ${part_folders})
    find_files(files ${here}/${whose}/${folder}/*.cc)
    list(APPEND sources ${files})
  endforeach()
  foreach(root ${part_roots})
    find_files(files ${here}/${whose}/${root}/*/*.cc)
    list(APPEND sources ${files})
  endforeach()
  find_used_parts(${used})
  list(APPEND sources ${used_sources})
  compile_solution(stage${n}_${solution} ${whose})
  foreach(sanitizer ${sanitizers})
    compile_solution(stage${n}_${solution}_${sanitizer} ${whose})
    sanitize(stage${n}_${solution}_${sanitizer} ${sanitizer})
  endforeach()
endmacro()

# Compiles a student's solution again, as quick as the reference, so that ./lab compare can measure both.
macro(add_measured solution)
  if(${solution} MATCHES starter)
    compile_solution(stage${n}_${solution}_measured starter)
    target_compile_options(stage${n}_${solution}_measured PRIVATE -O1)
    add_grader_program(${solution}_measured EXCLUDE_FROM_ALL)
  endif()
endmacro()

# A student's files are compiled one by one, with all debug information; the reference's in one go for
# each part.
macro(compile_solution library whose)
  add_library(${library} OBJECT EXCLUDE_FROM_ALL ${sources})
  # Searched last, so that no file of a solution replaces one of the runtime or of the system.
  target_compile_options(${library} PUBLIC "-idirafter${here}/${whose}")
  foreach(root ${part_roots})
    target_compile_options(${library} PUBLIC "-idirafter${here}/${whose}/${root}")
  endforeach()
  target_include_directories(${library} PUBLIC ${used_includes})
  target_link_libraries(${library} PUBLIC ${world})
  if(${whose} STREQUAL reference)
    target_sources(${library} PRIVATE ${seam})
    group_by_folder(${library} ${sources} ${seam})
    target_link_libraries(${library} PRIVATE octet_strict)
    target_compile_options(${library} PRIVATE $<$<CONFIG:Debug>:-O1>)
  else()
    target_sources(${library} PRIVATE ${student_seam})
    set_target_properties(${library} PROPERTIES UNITY_BUILD OFF)
    target_link_libraries(${library} PRIVATE octet_warnings)
    target_compile_options(${library} PRIVATE -Wno-unused-parameter "$<$<CONFIG:Debug>:-g2;${checked}>")
  endif()
endmacro()

# Sets `variable` to files of which each includes one of these. They can have options of their own.
function(include_one_by_one variable)
  set(files)
  foreach(file IN LISTS ARGN)
    get_filename_component(name ${file} NAME)
    set(copy ${CMAKE_CURRENT_BINARY_DIR}/seam/${name})
    file(CONFIGURE OUTPUT ${copy} CONTENT "#include \"${file}\"\n")
    list(APPEND files ${copy})
  endforeach()
  set(${variable} ${files} PARENT_SCOPE)
endfunction()

# Sets used_sources and used_includes to what `whose` solutions hold of the parts that this stage uses.
macro(find_used_parts whose)
  set(used_sources)
  set(used_includes)
  foreach(id IN LISTS part_uses)
    get_property(place GLOBAL PROPERTY OCTET_PART_${id})
    if(NOT place)
      message(FATAL_ERROR "stage ${n} uses part ${id}, which this tree does not have")
    endif()
    list(POP_FRONT place stage folder)
    if(NOT EXISTS ${stage}/${whose}/${folder})
      continue()  # a released tree may lack the reference
    endif()
    find_files(files ${stage}/${whose}/${folder}/*.cc)
    list(APPEND used_sources ${files})
    list(APPEND used_includes ${stage}/${whose})
  endforeach()
endmacro()

# Makes the grader of the mutants and alternatives, outside of the target `all`: one program with the
# variants of all catalogues, in which the environment variable OCTET_VARIANT chooses one
# (tools/variants/). Another one has those of the catalogue that ./lab test holes writes.
macro(add_variants)
  find_used_parts(reference)
  find_files(files RECURSE RELATIVE ${here}/reference ${here}/reference/*)
  find_files(catalogues ${here}/mutants/*.md ${here}/alternatives/*.md)
  add_woven_grader(variants "" ${catalogues})
  set(changes ${CMAKE_CURRENT_BINARY_DIR}/changes.md)
  add_woven_grader(changes ${changes} ${changes})
  add_executable(worker_${n}_variants EXCLUDE_FROM_ALL $<TARGET_OBJECTS:grade_${n}_variants>
                                                     $<TARGET_OBJECTS:worker${n}>)
  target_link_libraries(worker_${n}_variants PRIVATE octet_worker ${world} octet_chosen_variant)
endmacro()

# Makes grade_N_WHAT with the variants of one catalogue, or of all if it is empty.
macro(add_woven_grader what catalogue)
  set(woven ${CMAKE_CURRENT_BINARY_DIR}/woven/${what})
  list(TRANSFORM files PREPEND ${woven}/ OUTPUT_VARIABLE woven_files)
  list(TRANSFORM files PREPEND ${here}/reference/ OUTPUT_VARIABLE reference_files)
  add_custom_command(
    OUTPUT ${woven_files}
    COMMAND weave_variants ${here} ${woven} ${catalogue}
    DEPENDS weave_variants ${reference_files} ${ARGN}
    COMMENT "Weaving the ${what} of stage ${n}"
    VERBATIM)
  set(program grade_${n}_${what})
  add_executable(${program} EXCLUDE_FROM_ALL ${woven_files} ${used_sources} ${seam}
                                             $<TARGET_OBJECTS:grader${n}>)
  list(FILTER woven_files INCLUDE REGEX "[.]cc$")
  group_by_folder(${program} ${woven_files} ${used_sources} ${seam})
  list(TRANSFORM part_roots PREPEND ${woven}/ OUTPUT_VARIABLE woven_roots)
  target_include_directories(${program} PRIVATE ${woven} ${woven_roots} ${used_includes})
  target_link_libraries(${program} PRIVATE ${grading} octet_chosen_variant)
  target_compile_options(${program} PRIVATE -O1 -g0 -w ${checked})
endmacro()

# Writes build/PRESET/stages.json: [{"number", "name", "nodes", "files", "sockets", "uses", "parts": [{"id", "folder", "title",
# "points", "hours", "challenge", "has_folders", "left_out", "needs", "suites"}]}]. Called once, after all stages.
function(describe_stages)
  get_property(stages GLOBAL PROPERTY OCTET_STAGES)
  list(JOIN stages ",\n " text)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/stages.json CONTENT "[${text}]\n" @ONLY)
endfunction()
