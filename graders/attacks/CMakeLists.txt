# A solution of stage 2 that can be each attack of running.md, for the judge of sealed grading. The environment
# variable OCTET_VARIANT chooses one, as in the programs of mutants. Only the file that they change is compiled.
set(stage ${CMAKE_SOURCE_DIR}/stage2-clocks-rpc)
set(schemata ${CMAKE_CURRENT_BINARY_DIR}/schemata)
set(attacked clocks/lamport_clock.cc)
add_custom_command(
  OUTPUT ${schemata}/${attacked}
  COMMAND write_schemata ${stage} ${schemata} ${CMAKE_CURRENT_SOURCE_DIR}/running.md
  DEPENDS write_schemata running.md ${stage}/reference/${attacked}
  COMMENT "Writing the mutant schemata of the attacks"
  VERBATIM)
set(clocks ${stage}/reference/clocks)
find_files(adapters ${stage}/api/adapters/clocks/*.cc)
add_executable(worker_2_attacks EXCLUDE_FROM_ALL
  ${schemata}/${attacked} ${clocks}/vector_clock.cc ${clocks}/hybrid_clock.cc ${adapters})
set_target_properties(worker_2_attacks PROPERTIES UNITY_BUILD OFF)
target_include_directories(worker_2_attacks PRIVATE ${schemata})
target_link_libraries(worker_2_attacks PRIVATE worker2 stage2_reference octet_chosen_variant)
use_header(worker_2_attacks nodes)
target_compile_options(worker_2_attacks PRIVATE -g0 -w)
