# Compares replicated key-value stores.
add_grpc_interface(bench_4_generated etcd.proto)
if(NOT TARGET bench_4_generated)
  lacks_packages(${CMAKE_SOURCE_DIR}/tools/packages/bench-4.txt bench_4_starter bench_4_reference)
  return()
endif()

add_library(bench_4_parts OBJECT EXCLUDE_FROM_ALL
  ../leader.cc
  costs.cc
  etcd.cc
  load.cc
  main.cc
  octet.cc
  tables.cc)
target_link_libraries(bench_4_parts PUBLIC
  bench_4_generated octet_bench octet_cluster octet_tcp CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json
  PRIVATE octet_strict)
foreach(solution starter reference)
  if(NOT TARGET stage4_${solution})
    continue()
  endif()
  add_executable(bench_4_${solution} EXCLUDE_FROM_ALL $<TARGET_OBJECTS:bench_4_parts>)
  target_link_libraries(bench_4_${solution} PRIVATE bench_4_parts stage4_${solution})
endforeach()
