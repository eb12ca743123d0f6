# Measures word count, and a solution's coordinator in the simulator.
add_library(bench_6_parts OBJECT EXCLUDE_FROM_ALL
  log.cc
  main.cc
  scheduling.cc
  text.cc
  wordcount.cc)
add_library(bench_6_tuned STATIC EXCLUDE_FROM_ALL tuned_loop.cc)
compile_alone(bench_6_tuned)
target_compile_options(bench_6_tuned PRIVATE -O3 -march=native)
target_link_libraries(bench_6_tuned PRIVATE octet_runtime octet_strict)
target_link_libraries(bench_6_parts
  PUBLIC octet_bench octet_cluster octet_worlds CLI11::CLI11 fmt::fmt
  PRIVATE bench_6_tuned octet_strict)
foreach(solution starter reference)
  if(TARGET stage6_${solution})
    add_executable(bench_6_${solution} EXCLUDE_FROM_ALL $<TARGET_OBJECTS:bench_6_parts>)
    target_link_libraries(bench_6_${solution} PRIVATE bench_6_parts stage6_${solution})
  endif()
endforeach()
