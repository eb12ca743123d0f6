add_library(octet_origin STATIC handlers.cc origin.cc)
target_link_libraries(octet_origin PUBLIC octet_worlds PRIVATE octet_lab octet_strict fmt::fmt)

add_library(octet_replay STATIC record.cc repetition.cc steps.cc)
target_link_libraries(octet_replay
  PUBLIC octet_origin
  PRIVATE octet_explain octet_lab octet_strict fmt::fmt)
