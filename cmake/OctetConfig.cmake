# find_package(Octet) reads the installed copy of this file, which defines the Octet:: targets (docs/learn/library.md).
block()
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    # The leading space keeps CMake from wrapping the text.
    message(FATAL_ERROR " Octet requires GCC 16, but ${CMAKE_CXX_COMPILER} has version ${CMAKE_CXX_COMPILER_VERSION}")
  endif()

  list(PREPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_LIST_DIR})
  include(${CMAKE_CURRENT_LIST_DIR}/dependencies.cmake)
  include(${CMAKE_CURRENT_LIST_DIR}/OctetTargets.cmake)
endblock()
