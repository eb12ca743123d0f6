# gRPC, for clients of etcd. The project builds without it, too. Its packages are
# libgrpc++-dev libprotobuf-dev protobuf-compiler protobuf-compiler-grpc
find_program(GRPC_CPP_PLUGIN grpc_cpp_plugin)
find_program(Protobuf_PROTOC_EXECUTABLE protoc)
if(Protobuf_PROTOC_EXECUTABLE)
  find_package(Protobuf QUIET)
endif()
if(Protobuf_FOUND AND GRPC_CPP_PLUGIN)
  find_package(gRPC CONFIG QUIET)  # a fatal error if the plugin is missing
endif()
if(TARGET re2::re2)  # -pthread conflicts with our precompiled headers and is unnecessary with glibc
  set_property(TARGET re2::re2 PROPERTY INTERFACE_COMPILE_OPTIONS "")
endif()

# add_grpc_interface(TARGET FILES...): a library with the messages and clients of .proto files. A program
# includes "lock.grpc.pb.h" for lock.proto. Makes no target if gRPC is missing.
function(add_grpc_interface target)
  if(NOT gRPC_FOUND)
    return()
  endif()

  set(sources)
  foreach(file ${ARGN})
    cmake_path(ABSOLUTE_PATH file NORMALIZE OUTPUT_VARIABLE path)
    cmake_path(GET path PARENT_PATH folder)
    cmake_path(GET path STEM name)
    set(generated ${name}.grpc.pb.cc ${name}.grpc.pb.h ${name}.pb.cc ${name}.pb.h)
    list(TRANSFORM generated PREPEND ${CMAKE_CURRENT_BINARY_DIR}/)

    set(protoc ${Protobuf_PROTOC_EXECUTABLE}
      --proto_path=${folder}
      --cpp_out=${CMAKE_CURRENT_BINARY_DIR}
      --grpc_out=${CMAKE_CURRENT_BINARY_DIR}
      --plugin=protoc-gen-grpc=${GRPC_CPP_PLUGIN}
      ${path})
    add_custom_command(OUTPUT ${generated} COMMAND ${protoc} DEPENDS ${path} VERBATIM)
    if(OCTET_LINT)  # clang-tidy needs the headers without a build
      execute_process(COMMAND ${protoc} COMMAND_ERROR_IS_FATAL ANY)
    endif()
    list(APPEND sources ${generated})
  endforeach()

  # Generated code triggers our warnings, and has name collisions that rule out a unity build.
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${sources})
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  compile_alone(${target})
  target_include_directories(${target} SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR})
  target_compile_options(${target} PUBLIC -Wno-cpp)  # Debian 12's Abseil includes <ciso646>, which warns
  target_link_libraries(${target} PUBLIC gRPC::grpc++_unsecure protobuf::libprotobuf)
endfunction()
