add_executable(bench_runtime EXCLUDE_FROM_ALL main.cc)
target_link_libraries(bench_runtime PRIVATE octet_bench octet_tcp octet_strict CLI11::CLI11 fmt::fmt)
