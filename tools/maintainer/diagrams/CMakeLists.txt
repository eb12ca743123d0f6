# Only these files of our solutions, so that checking the plots doesn't build three stages.
set(measured
  stage1-sockets/reference/client/backoff.cc
  stage2-clocks-rpc/reference/gossip/rumor.cc
  stage8-capstone/reference/balancing/least_connections.cc
  stage8-capstone/reference/balancing/round_robin.cc
  stage8-capstone/reference/retries/retry_policy.cc
  stage8-capstone/reference/scaling/autoscaler.cc)
list(TRANSFORM measured PREPEND ${CMAKE_SOURCE_DIR}/)
add_executable(plot_data EXCLUDE_FROM_ALL plot_data.cc ${measured})
target_link_libraries(plot_data PRIVATE octet_lab octet_worlds octet_strict fmt::fmt)

register_test(diagrams COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/draw --check LABELS diagrams quick)
register_test(diagrams.data COMMAND plot_data BUILDS plot_data LABELS diagrams
              PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
