# The preset `dev` prefers Clang 19, which can share compiled templates between files (headers.cmake). CXX chooses another
# compiler, and so does environment.yml.
if(NOT DEFINED ENV{CXX} AND NOT EXISTS ${CMAKE_CURRENT_LIST_DIR}/../../.conda)
  find_program(CMAKE_CXX_COMPILER NAMES clang++-19 c++)
endif()
