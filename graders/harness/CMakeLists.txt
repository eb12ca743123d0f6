add_library(octet_grading STATIC
  coverage.cc
  further_seeds.cc
  graded_test.cc
  registry.cc
  shared_folder.cc
  stage.cc
  text.cc
  kernel/proc.cc
  kernel/process_tree.cc
  kernel/tcp_table.cc
  results/causes.cc
  results/exit_reason.cc
  results/failures.cc
  results/full_report.cc
  results/listing.cc
  results/outcome.cc
  results/results.cc
  results/results_file.cc
  results/results_formats.cc
  results/scorecard.cc
  results/short_report.cc
  results/ungraded.cc
  runner/command_line.cc
  runner/endless_loops.cc
  runner/explanation.cc
  runner/further_runs.cc
  runner/googletest.cc
  runner/grade.cc
  runner/progress.cc
  runner/runner.cc
  runner/shown_failure.cc
  runner/supervisor.cc
  runner/supervisor_pool.cc
  sandbox/blocked_watch.cc
  sandbox/diagnostics/last_throw.cc
  sandbox/diagnostics/prints.cc
  sandbox/diagnostics/sanitizer_summary.cc
  sandbox/diagnostics/stack_trace.cc
  sandbox/diagnostics/uncaught.cc
  sandbox/handler_watch.cc
  sandbox/machine/disturbance.cc
  sandbox/machine/machine.cc
  sandbox/machine/silent_port.cc
  sandbox/memory/allocation_watch.cc
  sandbox/memory/block_cache.cc
  sandbox/memory/memory_watch.cc
  sandbox/memory/poison.cc
  sandbox/memory/solution_memory.cc
  sandbox/process_limit.cc
  sandbox/replay_clock.cc
  sandbox/report.cc
  sandbox/rule_kinds.cc
  sandbox/sandbox.cc
  sandbox/test_process.cc
  sandbox/worker/worker_process.cc)
# <linux/tcp.h> cannot be included beside <netinet/tcp.h>.
set_source_files_properties(kernel/tcp_table.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

# Every event of a sealed solution passes through this code.
add_library(octet_channel STATIC sandbox/shared_memory.cc sandbox/worker/channel.cc sandbox/worker/delta.cc)
target_link_libraries(octet_channel PRIVATE octet_runtime octet_strict cereal::cereal)
optimize(octet_channel)

# Our replacement for operator new. Sanitizers provide their own.
add_library(octet_own_new STATIC sandbox/memory/operator_new.cc)
target_link_libraries(octet_own_new PRIVATE octet_runtime octet_strict)
target_link_libraries(octet_grading
  PUBLIC octet_channel octet_failure GTest::gtest $<$<NOT:$<BOOL:$<TARGET_PROPERTY:SANITIZED>>>:octet_own_new>
  PRIVATE octet_strict octet_call_stack fmt::fmt CLI11::CLI11 nlohmann_json::nlohmann_json ${CMAKE_DL_LIBS})
compile_alone(octet_own_new)
set_target_properties(octet_own_new PROPERTIES UNITY_BUILD OFF)  # stack traces filter it out by file name
target_compile_options(octet_own_new PRIVATE -O2 -fno-omit-frame-pointer)  # a sanitizer finds callers by frame pointers
set_target_properties(octet_grading PROPERTIES UNITY_BUILD_BATCH_SIZE 15)

add_library(octet_strings OBJECT strings.cc)
optimize(octet_strings)

add_library(octet_locations STATIC sandbox/locations.cc)
target_include_directories(octet_locations PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(octet_locations PRIVATE
  OCTET_SOURCE_DIR="${PROJECT_SOURCE_DIR}" OCTET_EXPLAINER="${PROJECT_BINARY_DIR}/viewer/explain/explain_run")
compile_alone(octet_locations)
target_link_libraries(octet_grading PRIVATE octet_locations)

add_folders(nemesis net world processes sealed source stubs tests net/tests processes/tests world/tests)
