# Finds what each Octet:: target needs, both for building it and, from the installed copy of this file, for using it. This
# runs inside other projects, so all names have our prefix.

# octet_import_library(TARGET HEADER NAME): for a library without a CMake package.
function(octet_import_library target header name)
  find_path(OCTET_${name}_INCLUDE_DIR ${header})
  find_library(OCTET_${name}_LIBRARY ${name})
  mark_as_advanced(OCTET_${name}_INCLUDE_DIR OCTET_${name}_LIBRARY)

  if(OCTET_${name}_INCLUDE_DIR AND OCTET_${name}_LIBRARY)
    add_library(${target} UNKNOWN IMPORTED)
    set_target_properties(${target} PROPERTIES IMPORTED_LOCATION ${OCTET_${name}_LIBRARY})
    target_include_directories(${target} SYSTEM INTERFACE ${OCTET_${name}_INCLUDE_DIR})
  endif()
endfunction()

# octet_find_package(VARIABLE TARGET): sets the variable to a description of what is missing, or to "". If
# octet_PACKAGE_version is set, no other version will do.
function(octet_find_package variable target)
  string(REGEX REPLACE "::.*" "" package ${target})
  set(version ${octet_${package}_version})
  set(${variable} "" PARENT_SCOPE)

  if(TARGET ${target})
    get_target_property(built ${target} VERSION)  # of a package that the project builds itself
    foreach(present IN ITEMS "${${package}_VERSION}" "${built}")
      if(version AND present AND NOT present VERSION_EQUAL version)
        set(${variable} "${package} ${version} instead of this project's ${present}" PARENT_SCOPE)
      endif()
    endforeach()
    return()
  endif()

  if(package STREQUAL Isal)
    octet_import_library(${target} isa-l/crc.h isal)
  elseif(package STREQUAL Sodium)
    octet_import_library(${target} sodium.h sodium)
  elseif(version)
    find_package(${package} ${version} EXACT QUIET)
  else()
    find_package(${package} QUIET)
  endif()

  if(NOT TARGET ${target})
    string(STRIP "${package} ${version}" wanted)
    set(${variable} ${wanted} PARENT_SCOPE)
  endif()
endfunction()

# octet_find_dependencies(VARIABLE COMPONENT [TO_BUILD]): sets the variable to the list of what is missing.
function(octet_find_dependencies variable component)
  set(of_node cereal::cereal)
  set(of_checkers ${of_node} fmt::fmt)
  set(of_testing ${of_checkers} Sodium::Sodium ZLIB::ZLIB)
  set(of_tcp ${of_checkers} Threads::Threads Asio::Asio Isal::isal OpenSSL::SSL)
  if("TO_BUILD" IN_LIST ARGN)
    list(APPEND of_checkers nlohmann_json::nlohmann_json)
    list(APPEND of_testing nlohmann_json::nlohmann_json)
    list(APPEND of_tcp nlohmann_json::nlohmann_json CLI11::CLI11)
  endif()

  # Near PATH, conda and pip install libraries that are incompatible with the system's.
  set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)
  list(PREPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_FUNCTION_LIST_DIR} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../cmake)

  set(missing)
  foreach(target IN LISTS of_${component})
    octet_find_package(problem ${target})
    list(APPEND missing ${problem})
  endforeach()
  set(${variable} "${missing}" PARENT_SCOPE)
endfunction()

# We use the project's own GoogleTest, in any version. Since the project may fetch that after it has found us, call this
# when the top folder ends.
function(octet_find_googletest)
  if(NOT TARGET GTest::gtest)
    set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)
    find_package(GTest QUIET GLOBAL)
    return()
  endif()

  get_directory_property(imported IMPORTED_TARGETS)
  if(GTest::gtest IN_LIST imported)
    set_target_properties(GTest::gtest PROPERTIES IMPORTED_GLOBAL ON)
  endif()
endfunction()
