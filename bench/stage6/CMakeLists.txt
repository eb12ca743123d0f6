# Measures word count, and a solution's coordinator in the simulator.
add_library(bench_6_parts OBJECT EXCLUDE_FROM_ALL
  log.cc
  main.cc
  scheduling.cc
  text.cc
  tuned_loop.cc
  wordcount.cc)
set_source_files_properties(tuned_loop.cc PROPERTIES COMPILE_OPTIONS "-O3;-march=native")
target_link_libraries(bench_6_parts
  PUBLIC octet_bench octet_cluster octet_worlds CLI11::CLI11 fmt::fmt
  PRIVATE octet_strict)
foreach(solution starter reference)
  if(TARGET stage6_${solution})
    add_executable(bench_6_${solution} EXCLUDE_FROM_ALL
      $<TARGET_OBJECTS:bench_6_parts> $<TARGET_OBJECTS:stage6_${solution}>)
    target_link_libraries(bench_6_${solution} PRIVATE bench_6_parts)
  endif()
endforeach()
