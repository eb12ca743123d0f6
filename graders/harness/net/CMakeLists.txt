target_sources(octet_grading PRIVATE
  bytes.cc
  event_loop.cc
  hosted.cc
  idle.cc
  interleave.cc
  leaks.cc
  loop.cc
  network_namespace.cc
  watchdog.cc
  proc.cc
  server_process.cc
  tcp_table.cc
  wire.cc
  wire_receive.cc
  wire_send.cc)
# <linux/tcp.h> cannot be included beside <netinet/tcp.h>.
set_source_files_properties(tcp_table.cc TARGET_DIRECTORY octet_grading
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
