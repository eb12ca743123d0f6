# The simulator, model checker and traces, which we always optimize because grading speed depends on
# them.
set(world_sources
  durable/durable.cc
  durable/links.cc
  minimize/minimize.cc
  minimize/playback.cc
  minimize/recording.cc
  minimize/shrink_schedule.cc
  model_checker/catalog.cc
  model_checker/counterexample.cc
  model_checker/explore.cc
  model_checker/handler.cc
  model_checker/mistakes.cc
  model_checker/snapshot.cc
  model_checker/state.cc
  model_checker/trace_of.cc
  model_checker/transitions.cc
  sim/disk.cc
  sim/fault.cc
  sim/network.cc
  sim/recorder.cc
  sim/stop_here.cc
  sim/world.cc
  sim/world_checks.cc
  sim/world_effects.cc
  sim/world_faults.cc
  sim/world_handlers.cc
  sim/world_plan.cc)

set(trace_sources
  trace/changes.cc
  trace/compact_json.cc
  trace/content_limit.cc
  trace/digests.cc
  trace/event.cc
  trace/exact_number.cc
  trace/excerpt.cc
  trace/history.cc
  trace/json_lines.cc
  trace/json_text.cc
  trace/member_recorder.cc
  trace/shiviz.cc
  trace/steps.cc
  trace/text.cc
  trace/trace.cc
  trace/vector_clocks.cc)

add_library(octet_worlds STATIC ${world_sources} ${trace_sources})
target_link_libraries(octet_worlds
  PUBLIC octet_codec
  PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)
optimize(octet_worlds)
set_source_files_properties(sim/stop_here.cc PROPERTIES COMPILE_OPTIONS "-O0;-g2" SKIP_PRECOMPILE_HEADERS ON)

# Keeping the traces in one unity group means that the JSON parser is optimized only once.
set_target_properties(octet_worlds PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${world_sources} PROPERTIES UNITY_GROUP worlds)
set_source_files_properties(${trace_sources} PROPERTIES UNITY_GROUP traces)

# Abbreviates messages and states. This happens once per failure, so it isn't worth optimizing.
add_library(octet_narration STATIC trace/fields.cc)
target_link_libraries(octet_narration PUBLIC octet_worlds PRIVATE octet_strict fmt::fmt nlohmann_json::nlohmann_json)

add_subdirectory(tls)

# Files with a version, and logs of checksummed records.
add_library(octet_storage STATIC
  storage/append_log.cc
  storage/crc32c.cc
  storage/file_format.cc
  storage/flush_mark.cc
  storage/record_file.cc)
target_link_libraries(octet_storage PUBLIC octet_files PRIVATE octet_runtime octet_strict fmt::fmt Isal::isal)

# Runs nodes with real sockets and files. Graders link this rather than octet_tcp.
add_library(octet_runner STATIC
  storage/disk_ids.cc
  storage/file_disk.cc
  storage/fingerprint.cc
  storage/first_members.cc
  storage/node_folder.cc
  storage/rollback_detector.cc
  storage/sightings.cc
  tcp/backlog.cc
  tcp/frames.cc
  tcp/link.cc
  tcp/runner.cc
  tcp/runner_peers.cc)
target_link_libraries(octet_runner PUBLIC octet_net octet_storage octet_worlds PRIVATE octet_strict fmt::fmt)

# Adds the command line, control port and TLS that a standalone node process needs.
add_library(octet_tcp STATIC tcp/control.cc tcp/control_connection.cc tcp/endpoints.cc tcp/operator.cc tcp/process.cc
  tcp/view_port.cc)
target_link_libraries(octet_tcp PUBLIC octet_runner octet_tls PRIVATE octet_crash_report octet_strict CLI11::CLI11 fmt::fmt)
