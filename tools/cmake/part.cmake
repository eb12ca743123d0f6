# A part is the unit of the build. Its declaration is the only table of it:
#
#   add_part(3c single-leader "Leader and followers" POINTS 16 HOURS 9 SUITES Followers FailOver Sessions)
#
# The second word names its folders and its page:
#
#   starter/single-leader/                       what a student edits, helper files included
#   reference/single-leader/                     the same files, finished
#   api/adapters/single-leader.cc                connects them to api/solution.h; or a folder of such files
#   mutants/single-leader.md                     mistakes that its tests must notice
#   graders/stage3-partitioning/single-leader/   its tests
#   3c-single-leader.md                          its page
#
# SUITES ...   its test suites, in the order in which a student meets them
# CHALLENGE    its points are a bonus
# NEEDS 4c     a student must have done these parts first, for ./lab plan
# USES 2a      it can include what these parts of earlier stages hold: "clocks/lamport_clock.h"
# CALLS 4g     its code needs the code of these parts, even if it includes none of their headers
# EXTENDS 4b   code in the files of these parts can earn its points, so it is begun as soon as they are
# HAS_FOLDERS  its folder holds folders, whose files include each other by names like "election/raft.h"
# BORROWS ...  its tests use these sources of another stage's grader: stage4-raft/cluster
# HIDDEN_POINTS 5: tests that this tree does not have grade 5 of its points; ./lab release writes this
# LEFT_OUT     the course skips it, so it is compiled only for other parts; ./lab release writes this
function(add_part id folder title)
  set(flags CHALLENGE HAS_FOLDERS LEFT_OUT)
  set(numbers POINTS HIDDEN_POINTS HOURS)
  set(lists SUITES NEEDS USES CALLS EXTENDS BORROWS)
  cmake_parse_arguments(PART "${flags}" "${numbers}" "${lists}" HIDDEN_POINTS 0 ${ARGN})
  foreach(needed POINTS HOURS SUITES)
    if(NOT PART_${needed})
      message(FATAL_ERROR "part ${id} lacks ${needed}")
    endif()
  endforeach()
  get_property(taken GLOBAL PROPERTY OCTET_PART_FOLDERS)
  if(folder IN_LIST taken)
    message(FATAL_ERROR "two parts have the folder ${folder}, so #include \"${folder}/...\" is ambiguous")
  endif()
  set_property(GLOBAL APPEND PROPERTY OCTET_PART_FOLDERS ${folder})
  set_property(DIRECTORY APPEND PROPERTY OCTET_PARTS ${id})
  set(PART_FOLDER ${folder})
  set(PART_TITLE ${title})
  set(PART_STAGE ${CMAKE_CURRENT_SOURCE_DIR})
  foreach(field FOLDER TITLE STAGE ${flags} ${numbers} ${lists})
    set_property(GLOBAL PROPERTY OCTET_PART_${id}_${field} "${PART_${field}}")
  endforeach()
endfunction()

# read_part(ID FIELDS...): sets part_folder to the field FOLDER, and so on. The fields are the options of add_part(), FOLDER,
# TITLE, and STAGE, which is the path of its stage.
function(read_part id)
  foreach(field IN LISTS ARGN)
    get_property(is_known GLOBAL PROPERTY OCTET_PART_${id}_${field} SET)
    if(NOT is_known)
      message(FATAL_ERROR "this tree has no part ${id}")
    endif()
    get_property(value GLOBAL PROPERTY OCTET_PART_${id}_${field})
    string(TOLOWER part_${field} variable)
    set(${variable} "${value}" PARENT_SCOPE)
  endforeach()
endfunction()

# used_parts(VARIABLE PARTS...): the parts of earlier stages that these use.
function(used_parts variable)
  set(used)
  foreach(id IN LISTS ARGN)
    read_part(${id} USES)
    list(APPEND used ${part_uses})
  endforeach()
  list(REMOVE_DUPLICATES used)
  set(${variable} "${used}" PARENT_SCOPE)
endfunction()
