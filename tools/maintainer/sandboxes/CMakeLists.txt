# The preset `browser` compiles the book's sandboxes to WebAssembly (docs/maintain/sandboxes.md). Each stage in which a lesson has
# a sandbox.json becomes one self-contained script, such as build/browser/sandboxes/stage4.js.

# The other presets only declare this folder's own sources, so that clang-tidy has a command for each.
if(NOT EMSCRIPTEN)
  add_library(sandbox_sources OBJECT EXCLUDE_FROM_ALL exports.cc)
  target_link_libraries(sandbox_sources PRIVATE octet_play octet_strict)
  return()
endif()

include(part)
include(solution)
include(grader)
include(libraries.cmake)
include(module.cmake)

# The nodes and the model checker use exceptions. Emscripten's emulation of longjmp() would require a library of its own.
add_compile_options(-fwasm-exceptions -sSUPPORT_LONGJMP=0)
add_link_options(-fwasm-exceptions -sSUPPORT_LONGJMP=0 -sALLOW_MEMORY_GROWTH -sSTACK_SIZE=4MB)

# The code generators have to run during the build, so CMake starts them in Node.js. We borrow their declarations, but
# have no use for unit tests or precompiled headers.
function(add_unit_tests)
endfunction()
function(optimize)
endfunction()
foreach(folder harness/source harness/stubs catalog)
  add_subdirectory(${CMAKE_SOURCE_DIR}/graders/${folder} ${folder} EXCLUDE_FROM_ALL)
endforeach()
foreach(generator write_schemata write_stubs)
  target_link_options(${generator} PRIVATE -sNODERAWFS -sEXIT_RUNTIME)
endforeach()

add_compile_options(-Os)  # every reader downloads the rest
add_engine()

# A stage's CMakeLists.txt declares its parts and then calls add_stage(). Since this is a macro, return() skips whatever
# follows in that file, such as the stage's applications.
macro(add_stage)
  add_sandbox_module(${ARGN})
  return()
endmacro()

find_files(stages RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/stage*/lessons/*/sandbox.json)
list(TRANSFORM stages REPLACE "/.*" "")
list(REMOVE_DUPLICATES stages)
foreach(stage IN LISTS stages)
  add_subdirectory(${CMAKE_SOURCE_DIR}/${stage} ${stage})
endforeach()
