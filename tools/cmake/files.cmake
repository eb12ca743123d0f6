# find_files(VARIABLE [RECURSE] [RELATIVE FOLDER] PATTERNS...): file(GLOB) for a tree in any folder. There, the
# brackets of "Labs [2026]" would be a pattern.
function(find_files variable)
  cmake_parse_arguments(FIND "RECURSE" "RELATIVE" "" ${ARGN})
  set(glob GLOB)
  if(FIND_RECURSE)
    set(glob GLOB_RECURSE)
  endif()
  set(relative)
  if(FIND_RELATIVE)
    set(relative RELATIVE ${FIND_RELATIVE})
  endif()
  string(REPLACE "[" "[[]" patterns "${FIND_UNPARSED_ARGUMENTS}")
  file(${glob} files ${relative} CONFIGURE_DEPENDS ${patterns})
  list(FILTER files EXCLUDE REGEX "(^|/)[.][#_][^/]*$")  # the locks of Emacs, and the metadata of macOS
  set(${variable} ${files} PARENT_SCOPE)
endfunction()
