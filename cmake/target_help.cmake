# Makes `cmake --build FOLDER --target help` list only the targets that are meant for people. Include this before project().
#
# CMake reserves that name, and has it run `ninja -t targets` with whichever Ninja project() sees. We show it a script
# instead. Builds still run Ninja itself, whose path is in the cache.
find_program(CMAKE_MAKE_PROGRAM NAMES ninja-build ninja NAMES_PER_DIR)
if(CMAKE_MAKE_PROGRAM)
  configure_file(${CMAKE_CURRENT_LIST_DIR}/target-help.in target-help.sh @ONLY)
  set(CMAKE_MAKE_PROGRAM ${CMAKE_BINARY_DIR}/target-help.sh)
endif()
