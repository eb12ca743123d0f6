# Parts are the unit of the build. All of a part's metadata comes from a single declaration:
#
#   add_part(3c single-leader "Leader and followers" POINTS 16 HOURS 9 SUITES Followers FailOver Sessions)
#
# The second word names its folders:
#
#   starter/single-leader/                       what a student edits, helper files included
#   reference/single-leader/                     the same files, finished
#   api/adapters/single-leader.cc                connects them to api/solution.h; or a folder of such files
#   api/single-leader/                           optional: its own solution.h and starter.digests, instead of the stage's
#   lessons/3c-single-leader/                    its lesson, with its figures, tour and puzzles
#   graders/stage3-partitioning/single-leader/   its tests, models, mutants, alternatives and measures
#
# POINTS 16    its tests share these in proportion to their weights; a stage is worth the sum of its core parts
# HOURS 9      the time that we expect a student to need, in whole hours; ./lab plan schedules the part by it
# SUITES ...   its test suites, in the order in which a student meets them
# SAFETY 1 2   its safety rules, whose violation caps the score (docs/teach/scores.md); it inherits those of the parts it builds on.
#              A test's name, or a pattern like Hints.*, adds the rules that its claim cites, but only in that test
# COST 7       its rules that limit messages, memory or another cost; all remaining rules demand progress
# MAIN_PATH    it is on the main path through the course; every other part is an elective
# HEADLINE     it is the main-path part that best represents its stage, so a plain ./lab test grades it
# RECOMMENDED  it is one of the one or two electives that its stage recommends
# CHALLENGE    its points are a bonus
# NEEDS 4c     prerequisites that a student must complete first
# USES 2a 4g   its code can include and call that of these parts, of this stage or of an earlier one
# RUNS 4d      its tests also run the solution of this part of an earlier stage, as that stage builds it
# EXTENDS 4b   code in the files of these parts can earn its points, so it is begun as soon as they are
# NO_QUIZ      its runs contain code that the student did not write, or forged effects, so ./lab quiz skips it
# OPTIMIZED    its tests simulate enough to be worth optimizing its solutions, as those of a stage with NODES always are
# HAS_FOLDERS  its folder holds folders, whose files include each other by names like "election/raft.h"
#
# LEFT_OUT and HIDDEN_WEIGHT come from read_withheld(). Only a course's releases by Octet 5.3 or older have them here.
function(add_part id folder title)
  set(flags MAIN_PATH HEADLINE RECOMMENDED CHALLENGE HAS_FOLDERS LEFT_OUT NO_QUIZ OPTIMIZED)
  set(numbers POINTS HIDDEN_WEIGHT HOURS)
  set(lists SUITES SAFETY COST NEEDS USES RUNS EXTENDS)
  cmake_parse_arguments(PART "${flags}" "${numbers}" "${lists}" HIDDEN_WEIGHT 0 ${ARGN})
  foreach(needed POINTS HOURS SUITES)
    if(NOT PART_${needed})
      message(FATAL_ERROR "part ${id} is missing the required argument ${needed}")
    endif()
  endforeach()

  get_property(taken GLOBAL PROPERTY OCTET_PART_FOLDERS)
  if(folder IN_LIST taken)
    message(FATAL_ERROR "two parts have the folder ${folder}, so #include \"${folder}/...\" is ambiguous")
  endif()
  set_property(GLOBAL APPEND PROPERTY OCTET_PART_FOLDERS ${folder})
  set_property(DIRECTORY APPEND PROPERTY OCTET_PARTS ${id})

  # Store the fields for read_part().
  set(PART_FOLDER ${folder})
  set(PART_TITLE ${title})
  set(PART_STAGE ${CMAKE_CURRENT_SOURCE_DIR})
  set(PART_BUILDS_ON ${PART_NEEDS} ${PART_USES} ${PART_RUNS} ${PART_EXTENDS})
  foreach(field FOLDER TITLE STAGE BUILDS_ON ${flags} ${numbers} ${lists})
    set_property(GLOBAL PROPERTY OCTET_PART_${id}_${field} "${PART_${field}}")
  endforeach()
endfunction()

# read_withheld(PARTS...): sets two fields from the stage's withheld.json, which only a released tree can have:
#
#   {"1a": {"hidden_weight": 5}, "1b": {"left_out": true}}
#
# HIDDEN_WEIGHT  the total weight of the part's tests that this tree lacks
# LEFT_OUT       the course skips the part, so it is compiled only for other parts
function(read_withheld)
  find_files(file ${CMAKE_CURRENT_SOURCE_DIR}/withheld.json)
  if(NOT file)
    return()
  endif()
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(READ ${file} json)
  string(JSON count LENGTH "${json}")  # fails on a damaged file, which the lookups below would take for an empty one

  foreach(id IN LISTS ARGN)
    string(JSON weight ERROR_VARIABLE is_missing GET "${json}" ${id} hidden_weight)
    if(weight)
      set_property(GLOBAL PROPERTY OCTET_PART_${id}_HIDDEN_WEIGHT ${weight})
    endif()

    string(JSON left_out ERROR_VARIABLE is_missing GET "${json}" ${id} left_out)
    if(left_out)
      set_property(GLOBAL PROPERTY OCTET_PART_${id}_LEFT_OUT TRUE)
    endif()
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

# used_parts(VARIABLE PARTS...): collects the parts from earlier stages that PARTS list under USES.
function(used_parts variable)
  set(used)
  foreach(id IN LISTS ARGN)
    read_part(${id} USES)
    string(SUBSTRING ${id} 0 1 stage)
    list(FILTER part_uses EXCLUDE REGEX "^${stage}")
    list(APPEND used ${part_uses})
  endforeach()
  list(REMOVE_DUPLICATES used)
  set(${variable} "${used}" PARENT_SCOPE)
endfunction()

# parts_with_plain_reference(VARIABLE PARTS...): selects the same parts as has_plain_reference() in
# tools/shared/project/plain.h.
function(parts_with_plain_reference variable)
  set(found)
  foreach(id IN LISTS ARGN)
    read_part(${id} MAIN_PATH EXTENDS)
    set(candidates)
    foreach(each IN LISTS id part_extends)
      read_part(${each} STAGE FOLDER)
      list(APPEND candidates ${part_stage}/reference/plain/${part_folder})
    endforeach()

    find_files(plain_folders ${candidates})
    if(part_main_path AND plain_folders)
      list(APPEND found ${id})
    endif()
  endforeach()
  set(${variable} ${found} PARENT_SCOPE)
endfunction()

# linked_folders(VARIABLE ID OTHERS...): collects the solution folders that these parts' programs link.
function(linked_folders variable id)
  read_part(${id} EXTENDS)
  reachable(ids OCTET_PART_%_USES ${id} ${part_extends} ${ARGN})
  set(folders)
  foreach(each IN LISTS ids)
    read_part(${each} FOLDER)
    list(APPEND folders ${part_folder})
  endforeach()
  set(${variable} ${folders} common PARENT_SCOPE)
endfunction()

# inherit_rules(VARIABLE ID KIND): appends the SAFETY or COST rules of the parts that ID builds on, such as 4b.3 or L1.
function(inherit_rules variable id kind)
  reachable(others OCTET_PART_%_BUILDS_ON ${id})
  list(REMOVE_ITEM others ${id})
  set(inherited)
  foreach(other IN LISTS others)
    get_property(rules GLOBAL PROPERTY OCTET_PART_${other}_${kind})
    list(FILTER rules INCLUDE REGEX "^L?[0-9]+$")
    list(TRANSFORM rules PREPEND ${other}. REGEX "^[0-9]")
    list(APPEND inherited ${rules})
  endforeach()
  set(${variable} ${${variable}} ${inherited} PARENT_SCOPE)
endfunction()

# reachable(VARIABLE PROPERTY NAMES...): computes the transitive closure of NAMES. Each name's edges are read from the
# global property PROPERTY, with the name substituted for %.
function(reachable variable property)
  set(open ${ARGN})
  set(found)
  while(open)
    list(POP_FRONT open name)
    if(NOT name IN_LIST found)
      list(APPEND found ${name})
      string(REPLACE % ${name} edges ${property})
      get_property(next GLOBAL PROPERTY ${edges})
      list(APPEND open ${next})
    endif()
  endwhile()
  set(${variable} ${found} PARENT_SCOPE)
endfunction()
