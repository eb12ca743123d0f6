# Lets build/dev import what an installed package has already compiled (docs/maintain/packaging.md). No target changes:
# the launcher cmake/precompiled decides for each file, by contents alone, whether to copy or to compile it.
set(OCTET_PRECOMPILED /opt/octet/lib/octet/precompiled CACHE PATH "The folder of precompiled files")
option(OCTET_RECORD "Fill that folder instead of importing from it" OFF)

# The jail for submissions exposes this folder.
set(overlays ${PROJECT_BINARY_DIR}/overlays)
file(MAKE_DIRECTORY ${overlays})

# say_once(REASON): ./lab shows this line, which isn't worth repeating whenever CMake runs again.
function(say_once reason)
  if(NOT reason STREQUAL "${OCTET_REASON_SHOWN}")
    message(STATUS "compiling our code, because ${reason}")
  endif()
  set(OCTET_REASON_SHOWN ${reason} CACHE INTERNAL "")
endfunction()

if(NOT PROJECT_BINARY_DIR MATCHES "/build/dev$")
  return()
endif()

set(mode import)
if(OCTET_RECORD)
  set(mode record)
  file(WRITE ${OCTET_PRECOMPILED}/tree ${PROJECT_SOURCE_DIR})
  string(MD5 version ${PROJECT_SOURCE_DIR})
  file(TOUCH ${OCTET_PRECOMPILED}/tree.${version})
endif()

# A package's files arrive with old timestamps. Their names, however, make CMake run again when it comes, goes or changes.
file(GLOB ignored CONFIGURE_DEPENDS ${OCTET_PRECOMPILED}/tree*)

if(NOT EXISTS ${OCTET_PRECOMPILED}/tree)
  say_once("Octet's package is not installed")
  return()
elseif(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  say_once("Octet's package was built with Clang, which this build doesn't use")
  return()
endif()

set(precompiled_launcher ${CMAKE_CURRENT_LIST_DIR}/precompiled ${mode} ${OCTET_PRECOMPILED} ${CMAKE_CXX_COMPILER_LAUNCHER})
set(CMAKE_CXX_COMPILER_LAUNCHER ${precompiled_launcher})

# A precompiled header names its inputs by their paths in the tree that recorded it, so we have Clang look for them in
# ours. The file's name changes with that tree, which makes Ninja import everything again from a new package.
file(READ ${OCTET_PRECOMPILED}/tree recorded_tree)
string(MD5 overlay ${recorded_tree})
string(JSON our_tree STRING_ENCODE ${PROJECT_SOURCE_DIR})
file(CONFIGURE OUTPUT ${overlays}/${overlay}.json @ONLY CONTENT [[
{"version": 0, "roots": [{"type": "directory-remap", "name": "@recorded_tree@", "external-contents": @our_tree@}]}
]])
add_compile_options(-ivfsoverlay${overlays}/${overlay}.json)
