# Writes the declarations of stages and parts into build/PRESET/stages.json, for ./lab (tools/shared/project/project.h).

# json_set(VARIABLE KEY TEXT|NUMBER|FLAG|TEXTS|OBJECTS VALUES...): adds a member to the JSON object in the variable.
function(json_set variable key type)
  set(value ${ARGN})
  if(type MATCHES TEXT)
    list(TRANSFORM value REPLACE "(.+)" "\"\\1\"")
  elseif(type STREQUAL FLAG)
    string(TOLOWER ${value} value)
  endif()

  if(type MATCHES "S$")
    list(JOIN value ", " value)
    set(value "[${value}]")
  endif()

  string(JSON object SET "${${variable}}" ${key} "${value}")
  set(${variable} "${object}" PARENT_SCOPE)
endfunction()

function(describe_part variable id)
  read_part(${id} FOLDER TITLE POINTS HIDDEN_WEIGHT HOURS SUITES SAFETY COST NEEDS RUNS EXTENDS)
  read_part(${id} MAIN_PATH HEADLINE RECOMMENDED CHALLENGE HAS_FOLDERS LEFT_OUT NO_QUIZ)

  used_parts(earlier ${id})
  linked_folders(part_links ${id} ${part_runs})
  inherit_rules(part_safety ${id} SAFETY)
  inherit_rules(part_cost ${id} COST)

  # Failures refer to the page with the rules, which is the chapter in a lesson without a lab.
  set(lesson lessons/${id}-${part_folder})
  find_files(page RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/${lesson}/lab.md)
  if(NOT page)
    set(page ${lesson}/README.md)
  endif()

  set(json {})
  json_set(json id TEXT ${id})
  json_set(json page TEXT ${page})
  json_set(json folder TEXT ${part_folder})
  json_set(json title TEXT ${part_title})
  json_set(json points NUMBER ${part_points})
  json_set(json hidden_weight NUMBER ${part_hidden_weight})
  json_set(json hours NUMBER ${part_hours})
  json_set(json needs TEXTS ${earlier} ${part_runs} ${part_needs})

  foreach(flag main_path headline recommended challenge has_folders left_out no_quiz)
    json_set(json ${flag} FLAG ${part_${flag}})
  endforeach()
  foreach(list suites safety cost links extends)
    json_set(json ${list} TEXTS ${part_${list}})
  endforeach()
  set(${variable} "${json}" PARENT_SCOPE)
endfunction()

# describe_stage(VARIABLE ARGUMENTS...): takes the arguments of add_stage(). Sets the variable to the stage as JSON, and
# notes it for stages_json().
function(describe_stage variable)
  cmake_parse_arguments(STAGE "NODES;FILES;SOCKETS" "NUMBER;NAME" "LIBRARIES" ${ARGN})
  get_directory_property(ids OCTET_PARTS)
  read_withheld(${ids})

  set(parts)
  used_parts(uses ${ids})
  foreach(id IN LISTS ids)
    read_part(${id} RUNS)
    list(APPEND uses ${part_runs})
    describe_part(part ${id})
    list(APPEND parts "${part}")
  endforeach()

  set(json {})
  json_set(json number NUMBER ${STAGE_NUMBER})
  json_set(json name TEXT ${STAGE_NAME})
  json_set(json nodes FLAG ${STAGE_NODES})
  json_set(json files FLAG ${STAGE_FILES})
  json_set(json sockets FLAG ${STAGE_SOCKETS})
  json_set(json uses TEXTS ${uses})
  json_set(json parts OBJECTS ${parts})

  set_property(GLOBAL APPEND PROPERTY OCTET_STAGES "${json}")
  set(${variable} "${json}" PARENT_SCOPE)
endfunction()

function(stages_json variable)
  get_property(stages GLOBAL PROPERTY OCTET_STAGES)
  list(JOIN stages ",\n" text)
  set(${variable} "[${text}]" PARENT_SCOPE)
endfunction()

# Called once, after all stages.
function(describe_stages)
  stages_json(json)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/stages.json CONTENT "${json}\n" @ONLY)

  # The graders embed their stage's description, so we keep the demos (app.cmake) apart from it.
  get_property(demos GLOBAL PROPERTY OCTET_DEMOS)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/demos.txt CONTENT "${demos}" @ONLY)

  get_property(names GLOBAL PROPERTY OCTET_SHORT_NAMES)  # for target_help.cmake
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/short-names.txt CONTENT "${names}" @ONLY)
endfunction()
