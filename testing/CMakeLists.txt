# What the graders use of this folder. library/ compiles all of it for other projects.
add_library(octet_failure STATIC failure.cc)
target_link_libraries(octet_failure PUBLIC octet_runtime PRIVATE octet_strict)

if(NOT TARGET octet_worlds)  # stage 1 has no nodes
  return()
endif()

add_library(octet_testing STATIC
  counterexample.cc
  scenario.cc
  search.cc
  trial.cc
  nemesis/active_faults.cc
  nemesis/nemesis.cc
  nemesis/observer.cc
  nemesis/swarm.cc)
target_link_libraries(octet_testing PUBLIC octet_failure octet_worlds PRIVATE octet_strict)
optimize(octet_testing)  # the nemesis looks at every event
