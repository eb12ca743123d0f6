# Prints the JSON that a build writes to stages.json (describe.cmake), but needs no compiler and no packages:
#
#   cmake [-D TREE=FOLDER] -P cmake/report.cmake
#
# TREE defaults to this tree. For another commit, extract its stage*/CMakeLists.txt and stage*/withheld.json into a folder.
cmake_minimum_required(VERSION 4.4)
set(CMAKE_MESSAGE_LOG_LEVEL ERROR)  # a stage's messages would end up in the JSON
include(${CMAKE_CURRENT_LIST_DIR}/files.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/part.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/describe.cmake)

# Since this is a macro, return() leaves the stage's file, whose remaining commands may need a real build.
macro(add_stage)
  describe_stage(json ${ARGN})
  return()
endmacro()

function(read_stage file)
  cmake_path(GET file PARENT_PATH CMAKE_CURRENT_SOURCE_DIR)
  set_property(DIRECTORY PROPERTY OCTET_PARTS)
  include(${file})
endfunction()

if(NOT DEFINED TREE)
  set(TREE ${CMAKE_CURRENT_LIST_DIR}/..)
endif()
if(NOT IS_DIRECTORY ${TREE})
  message(FATAL_ERROR "${TREE} is not a folder")
endif()
file(REAL_PATH ${TREE} CMAKE_SOURCE_DIR)

find_files(files RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/stage*/CMakeLists.txt)
foreach(file IN LISTS files)
  read_stage(${CMAKE_SOURCE_DIR}/${file})
endforeach()

stages_json(json)
execute_process(COMMAND ${CMAKE_COMMAND} -E echo "${json}" COMMAND_ERROR_IS_FATAL ANY)  # message() would add a prefix
