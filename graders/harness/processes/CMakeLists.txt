# For graders that run nodes as processes over TCP.
add_library(octet_hosted_nodes STATIC node_process.cc processes.cc)
target_link_libraries(octet_hosted_nodes
  PUBLIC octet_grading octet_runner
  PRIVATE octet_narration octet_strict fmt::fmt)
