# Word count with real worker processes, for any solution of parts 6a and 6b.
add_library(app_wordcount STATIC coordinator.cc options.cc picture.cc timeline.cc tuned_map.cc worker.cc)
target_link_libraries(app_wordcount PUBLIC octet_tcp octet_fleet CLI11::CLI11 PRIVATE octet_strict fmt::fmt)
