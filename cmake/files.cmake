# find_files(VARIABLE [RECURSE] [RELATIVE FOLDER] PATTERNS...): like file(GLOB), but escapes brackets so that the tree
# can live in a folder such as "Labs [2026]".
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

  set(watched CONFIGURE_DEPENDS)
  if(CMAKE_SCRIPT_MODE_FILE)
    set(watched)
  endif()

  string(REPLACE "[" "[[]" patterns "${FIND_UNPARSED_ARGUMENTS}")
  file(${glob} files ${relative} ${watched} ${patterns})
  list(FILTER files EXCLUDE REGEX "(^|/)[.][^/]*$")  # such as Emacs lock files and macOS metadata
  set(${variable} ${files} PARENT_SCOPE)
endfunction()

# add_folders(FOLDERS...): calls add_subdirectory(), skipping folders omitted from this release (tools/released.txt).
function(add_folders)
  foreach(folder IN LISTS ARGN)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
      add_subdirectory(${folder})
    endif()
  endforeach()
endfunction()

# existing(VARIABLE TARGETS...): filters out undefined targets.
function(existing variable)
  set(found)
  foreach(name IN LISTS ARGN)
    if(TARGET ${name})
      list(APPEND found ${name})
    endif()
  endforeach()
  set(${variable} ${found} PARENT_SCOPE)
endfunction()
