# This stage's reference Raft extends stage 4's and has to pass the same tests.
unit_labels(labels reference)
register_test(units.Raft.ExtendsThatOfStage4 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check-drift LABELS ${labels} quick)

grader_libraries(tests 4 all)
link_program(grade_4_snapshots stage5_reference.snapshots stage5_reference.members ${tests} absent4)
set(suites Election Replication Persistence Reads PreVote Transfer Pipelining)
list(TRANSFORM suites REPLACE ".+" "--test=\\0.*")
add_program_test(Raft.PassesTheTestsOfStage4 COMMAND grade_4_snapshots ${suites} LABELS reference soak)

add_unit_tests(stage5_raft_test chunks_test.cc raft_test.cc
  LIBRARIES stage5_reference octet_testing
  LABELS reference)

add_unit_tests(stage5_lifeguard_test lifeguard_test.cc
  LIBRARIES stage5_reference octet_worlds
  LABELS reference)
