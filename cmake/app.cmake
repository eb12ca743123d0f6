# Demos and applications built on a stage's solutions. WHAT.cc becomes demo_N_WHAT_SOLUTION in the stage's build folder.
# Parts and graders never depend on them.

# add_demos(): each file of apps/demo/programs/ is a small program that needs no library of its own.
function(add_demos)
  find_files(files ${CMAKE_CURRENT_SOURCE_DIR}/apps/demo/programs/*.cc)
  foreach(file IN LISTS files)
    add_program(${file} $<$<EQUAL:${stage_number},1>:octet_net>)  # those of stage 1 take addresses
  endforeach()
endfunction()

# add_app(NAME USES PARTS...): the application in apps/NAME/, which runs on these parts of its stage.
#
#   CMakeLists.txt     defines the library app_NAME, unless packages are missing
#   programs/          each file is a program
#   packages.txt       the packages that it needs beyond those of the build
#   tests/             its tests with the reference
function(add_app name)
  cmake_parse_arguments(APP "" "" "USES" ${ARGN})
  check_parts_of_app(${name} "${APP_USES}")
  set(folder ${CMAKE_CURRENT_SOURCE_DIR}/apps/${name})
  add_subdirectory(${folder})

  list(JOIN APP_USES ", " uses)
  find_files(files ${folder}/programs/*.cc)
  foreach(file IN LISTS files)
    cmake_path(GET file STEM what)
    file(CONFIGURE OUTPUT uses/${what} CONTENT "${uses}\n")  # ./lab run shows them

    if(TARGET app_${name})
      # GNU ld reads each library once, so all applications come before the solution that they call.
      get_target_property(others app_${name} INTERFACE_LINK_LIBRARIES)
      list(FILTER others INCLUDE REGEX "^app_")
      add_program(${file} app_${name} ${others})
    else()
      list(TRANSFORM stage_solutions PREPEND demo_${stage_number}_${what}_ OUTPUT_VARIABLE programs)
      lacks_packages(${folder}/packages.txt ${programs})
    endif()
  endforeach()

  if(NOT "reference" IN_LIST stage_solutions OR NOT EXISTS ${folder}/tests/CMakeLists.txt)
    return()
  elseif(TARGET app_${name})
    add_subdirectory(${folder}/tests)
  else()
    missing_packages(reason ${folder}/packages.txt)
    add_skipped_test(${name}_test "${reason}")
  endif()
endfunction()

# offer_demo(PART "run 2 clocks" SECTION "Three clocks" [NEEDS PARTS...]): the arguments of ./lab that a student is offered
# once the part has full marks (tools/student/plan/offers.h). The test demo.PART checks that they reach her code.
#
# SECTION    the heading that describes the demo, in the stage's lessons/try-it.md or in the part's lesson
# NEEDS 2h   the other parts that the demo runs, unless the part's own tests run them too
function(offer_demo id command)
  cmake_parse_arguments(DEMO "" "SECTION" "NEEDS" ${ARGN})
  if(NOT DEMO_SECTION)
    message(FATAL_ERROR "the demo of part ${id} is missing the required argument SECTION")
  endif()
  list(JOIN DEMO_NEEDS " " needs)
  set_property(GLOBAL APPEND_STRING PROPERTY OCTET_DEMOS "${id}|${command}|${DEMO_SECTION}|${needs}\n")
  add_demo_test(${id} "${command}" ${DEMO_NEEDS})
endfunction()

function(check_parts_of_app name parts)
  if(NOT parts)
    message(FATAL_ERROR "application ${name} must list the parts it needs with USES")
  endif()

  get_directory_property(declared OCTET_PARTS)
  foreach(part IN LISTS parts)
    if(NOT part IN_LIST declared)
      message(FATAL_ERROR "application ${name} uses ${part}, which is not a part of stage ${stage_number}")
    endif()
  endforeach()
endfunction()

# add_program(FILE LIBRARIES...): one program for each solution. If a target PROGRAM.earlier exists, it adds the code of
# earlier stages that only this program needs.
function(add_program file)
  cmake_path(GET file STEM what)
  foreach(solution IN LISTS stage_solutions)
    set(program demo_${stage_number}_${what}_${solution})
    add_executable(${program} ${file})
    target_link_libraries(${program} PRIVATE ${ARGN} stage${stage_number}_${solution} octet_strict CLI11::CLI11 fmt::fmt)
    target_link_libraries(${program} PRIVATE $<TARGET_NAME_IF_EXISTS:${program}.earlier>)
    if(what MATCHES "_node$")
      target_link_libraries(${program} PRIVATE octet_tcp)
    endif()

    # ./lab run builds the student's version on demand.
    if(solution MATCHES "_on_reference$" OR (solution STREQUAL "starter" AND "reference" IN_LIST stage_solutions))
      set_target_properties(${program} PROPERTIES EXCLUDE_FROM_ALL ON)
    endif()
  endforeach()
endfunction()
