set(CMAKE_UNITY_BUILD OFF)  # compile measured code file by file, as it is compiled elsewhere

add_library(octet_bench STATIC
  ../graders/harness/kernel/proc.cc
  ../graders/harness/kernel/process_tree.cc
  flushes.cc
  background_load.cc
  interrupt.cc
  page.cc
  plot.cc
  process.cc
  cpu_time.cc
  program.cc
  samples.cc
  tables.cc)
target_link_libraries(octet_bench PUBLIC octet_fleet octet_plot octet_runtime octet_text_table PRIVATE octet_strict CLI11::CLI11 fmt::fmt)
add_templates(octet_bench octet::bench templates)

add_folders(histories runtime stage1 stage2 stage3 stage4 stage5 stage6 stage7 stage8)
