# The `dev` preset prefers Clang, which can share compiled templates between files (headers.cmake). It uses version 22 if
# available, then the system's default Clang unless that is older, and finally `c++`. Set CXX to override this choice.
if(NOT DEFINED ENV{CXX} AND NOT CMAKE_CXX_COMPILER)
  execute_process(COMMAND clang++ -dumpversion OUTPUT_VARIABLE default_clang_version ERROR_QUIET)
  if(default_clang_version VERSION_GREATER_EQUAL 22)
    set(default_clang clang++)
  endif()
  find_program(CMAKE_CXX_COMPILER NAMES clang++-22 ${default_clang} c++)
endif()

if("${CMAKE_CXX_COMPILER};$ENV{CXX}" MATCHES "clang[^/]*(;|$)")
  include(${CMAKE_CURRENT_LIST_DIR}/gcc.cmake)
  set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${gcc_folder})

  # These are for a project outside the course that uses this file (docs/learn/library.md).
  set(CMAKE_BUILD_RPATH ${gcc_runtime})
  set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
endif()
