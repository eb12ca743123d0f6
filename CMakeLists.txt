cmake_minimum_required(VERSION 4.4)
file(STRINGS runtime/version.h version REGEX "octet_version = ")
string(REGEX MATCH "[0-9]+[.][0-9]+[.][0-9]+" version "${version}")

if(CMAKE_GENERATOR STREQUAL Ninja AND CMAKE_CURRENT_SOURCE_DIR STREQUAL CMAKE_SOURCE_DIR)
  include(cmake/target_help.cmake)
endif()
project(octet VERSION ${version} LANGUAGES CXX)

if(NOT PROJECT_IS_TOP_LEVEL)  # FetchContent gets the library, without the course
  add_subdirectory(library)
  return()
endif()

# Don't search near PATH, where Miniconda and pip install libraries that are incompatible with the system's.
set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)
if(EXISTS ${PROJECT_SOURCE_DIR}/.conda)  # made from environment.yml
  file(REAL_PATH .conda CMAKE_PREFIX_PATH)
  set(CMAKE_FIND_USE_CMAKE_SYSTEM_PATH OFF)
endif()

list(PREPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/cmake)
include(files)
include(toolchain)

execute_process(COMMAND ${CMAKE_SOURCE_DIR}/cmake/guards/check-path ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE problem)
if(problem)
  message(FATAL_ERROR " ${problem}")  # the leading space keeps CMake from wrapping the text
endif()

include(guards/follow_contents)
if(EMSCRIPTEN)  # the preset `browser` builds nothing but the book's sandboxes
  add_subdirectory(tools/maintainer/sandboxes)
  return()
endif()

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Debug CACHE STRING "Only Debug has the checks that grading uses" FORCE)
endif()

# Configuring takes time in proportion to the number of targets, so rare ones exist only if this list names them.
set(OCTET_EXTRA_TARGETS "" CACHE STRING "Further targets to declare, from those that cmake/stage.cmake describes")

include(precompiled)
include(libraries)
include(packages)
include(page)
include(app)
include(stage)

find_package(Threads REQUIRED)
find_package(Asio REQUIRED)
find_package(cereal REQUIRED)
find_package(GTest REQUIRED)
find_package(CLI11 REQUIRED)
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(EXPAT REQUIRED)
find_package(HttpParser)
import_library(Hiredis::hiredis hiredis/read.h hiredis)
import_library(Isal::isal isa-l/crc.h isal)
import_library(Sodium::Sodium sodium.h sodium)
import_library(Utf8proc::Utf8proc utf8proc.h utf8proc)
include(grpc)

enable_testing()
include(tests)
include(headers)
add_folders(runtime checker viewer testing graders library)
# Stages are discovered automatically so that an instructor can release one by copying the folder.
find_files(stages RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/stage*/CMakeLists.txt)
foreach(stage ${stages})
  cmake_path(GET stage PARENT_PATH stage)
  add_subdirectory(${stage})
endforeach()
describe_stages()
add_subdirectory(bench)
add_subdirectory(tools)
share_headers(${CMAKE_SOURCE_DIR})
