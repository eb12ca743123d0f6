add_unit_tests(stage4_reference_test batch_test.cc chunks_test.cc reads_test.cc
  LIBRARIES stage4_reference
  LABELS reference)

# The plain reference has its own copies of these files, so that it can be read and released by itself.
unit_labels(labels reference)
register_test(units.PlainRaft.HasCurrentCopies LABELS ${labels} quick READS stage4-*/reference/* */selftest/check-copies
  COMMAND ${CMAKE_SOURCE_DIR}/tools/maintainer/selftest/check-copies ${CMAKE_CURRENT_SOURCE_DIR}/..
          replication/raft_log.cc replication/raft_log.h store/kv_client.cc store/kv_client.h store/kv_messages.h
          store/store.cc store/store.h)

find_program(PYTHON python3)
set(skip)
if(NOT PYTHON)
  set(skip SKIP "Python is missing: ./lab test program installs it")
endif()
foreach(cases Mistakes Commands Python Etcd)
  add_lab_test(program.${cases} ${skip} LABELS program stage4 BUILDS lab grade_4_program probe_4_program
               READS whole-lab stage4-*.py stage4-*.go stage4-raft/lessons/[a-z]*.md PROPERTIES COST 300
               COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/program/program_test.py ${CMAKE_BINARY_DIR} ${cases})
endforeach()
