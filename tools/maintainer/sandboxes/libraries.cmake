# No library is packaged for WebAssembly, but the system's headers are all that we need. Putting /usr/include itself on the
# include path would hide Emscripten's C library, so we link the headers into a folder of their own.
set(headers ${CMAKE_BINARY_DIR}/include)
file(MAKE_DIRECTORY ${headers})
foreach(name cereal fmt gtest nlohmann)
  find_path(${name}_PARENT ${name} PATHS ${CMAKE_PREFIX_PATH}/include /usr/include NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH
            REQUIRED)
  file(CREATE_LINK ${${name}_PARENT}/${name} ${headers}/${name} SYMBOLIC)
endforeach()
include_directories(SYSTEM ${headers})
include_directories(${CMAKE_SOURCE_DIR})

add_compile_definitions(FMT_HEADER_ONLY)
add_library(fmt::fmt INTERFACE IMPORTED)
