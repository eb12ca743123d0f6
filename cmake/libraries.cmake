# Imports a library that has no CMake package on some systems. The remaining arguments are library names in order of
# preference. For Isal::isal, for example, the path is stored in ISAL_LIBRARY.
function(import_library target header)
  if(TARGET ${target})
    return()
  endif()

  string(REGEX REPLACE "::.*" "" name ${target})
  string(TOUPPER ${name} name)
  find_path(${name}_INCLUDE_DIR ${header} REQUIRED)
  find_library(${name}_LIBRARY NAMES ${ARGN} REQUIRED)
  mark_as_advanced(${name}_INCLUDE_DIR ${name}_LIBRARY)
  add_library(${target} UNKNOWN IMPORTED)
  set_target_properties(${target} PROPERTIES IMPORTED_LOCATION ${${name}_LIBRARY})
  target_include_directories(${target} SYSTEM INTERFACE ${${name}_INCLUDE_DIR})
endfunction()
