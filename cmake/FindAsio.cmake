# Asio without Boost ships headers only and no CMake package.
# Defines the target Asio::Asio; its non-template code is compiled once, in
# runtime/support/asio.cc, instead of in every file that includes it.
find_path(ASIO_INCLUDE_DIR asio.hpp)
if(ASIO_INCLUDE_DIR)
  file(STRINGS ${ASIO_INCLUDE_DIR}/asio/version.hpp Asio_VERSION REGEX "define ASIO_VERSION ")
  string(REGEX MATCH "[0-9]+[.][0-9]+[.][0-9]+" Asio_VERSION "${Asio_VERSION}")
endif()

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(Asio REQUIRED_VARS ASIO_INCLUDE_DIR VERSION_VAR Asio_VERSION)
if(Asio_FOUND AND NOT TARGET Asio::Asio)
  add_library(Asio::Asio INTERFACE IMPORTED)
  target_include_directories(Asio::Asio SYSTEM INTERFACE ${ASIO_INCLUDE_DIR})
  # Whether Asio 1.22 detects aligned_alloc() depends on include order, which could lead one file to free() memory that
  # another allocated with operator new.
  target_compile_definitions(Asio::Asio INTERFACE ASIO_STANDALONE ASIO_SEPARATE_COMPILATION
                                                  ASIO_DISABLE_STD_ALIGNED_ALLOC)
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    # Asio 1.22 checks for the Coroutines TS, which Clang no longer supports.
    target_compile_definitions(Asio::Asio INTERFACE ASIO_HAS_CO_AWAIT)
  endif()
  target_link_libraries(Asio::Asio INTERFACE Threads::Threads)
endif()
mark_as_advanced(ASIO_INCLUDE_DIR)
