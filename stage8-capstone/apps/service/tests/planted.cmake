# Builds the service's programs with a known mistake in one stage, for the tests beside it. As in a stage's catalog, the
# mistake takes effect only if the environment variable OCTET_VARIANT selects it.

# add_planted(NAME MUTANT ... PARTS ... [OVERRIDES folder] HEADER nodes SOURCE file LIBRARIES ...): the program
# planted_NAME, which has the reference of these parts with mutants from the catalog of the first. With OVERRIDES, the
# libraries already contain the reference, and we replace only that folder. Given two definitions, the linker takes the
# first, which is the planted one.
function(add_planted name)
  cmake_parse_arguments(PLANTED "" "OVERRIDES;HEADER;SOURCE" "MUTANT;PARTS;LIBRARIES" ${ARGN})
  list(GET PLANTED_PARTS 0 id)
  read_part(${id} STAGE FOLDER)
  cmake_path(GET part_stage FILENAME stage_name)
  set(schemata ${CMAKE_CURRENT_BINARY_DIR}/planted/${name})
  set(catalog ${CMAKE_SOURCE_DIR}/graders/${stage_name}/${part_folder}/mutants.md)
  list(JOIN PLANTED_MUTANT , mutants)

  set(originals)
  set(adapters)
  linked_folders(folders ${PLANTED_PARTS})
  if(PLANTED_OVERRIDES)
    set(folders ${PLANTED_OVERRIDES})
  endif()
  foreach(folder IN LISTS folders)
    find_files(files ${part_stage}/reference/${folder}/*)
    list(APPEND originals ${files})
    find_files(files ${part_stage}/api/adapters/${folder}.cc ${part_stage}/api/adapters/${folder}/*.cc)
    list(APPEND adapters ${files})
  endforeach()
  string(REPLACE ${part_stage}/reference ${schemata} copies "${originals}")
  add_custom_command(
    OUTPUT ${copies}
    COMMAND write_schemata --only=${mutants} ${part_stage} ${schemata} ${catalog}
    DEPENDS write_schemata ${originals} ${catalog}
    COMMENT "Planting ${PLANTED_MUTANT}"
    VERBATIM)

  add_library(planted_${name}_code OBJECT EXCLUDE_FROM_ALL ${copies} ${adapters})
  group_by_folder(planted_${name}_code ${copies} ${adapters})
  use_header(planted_${name}_code ${PLANTED_HEADER})
  target_compile_options(planted_${name}_code PUBLIC -idirafter${schemata} PRIVATE -w)
  target_link_libraries(planted_${name}_code PUBLIC octet_chosen_variant octet_codec)

  add_executable(planted_${name} EXCLUDE_FROM_ALL ${PLANTED_SOURCE})
  target_link_libraries(planted_${name} PRIVATE planted_${name}_code ${PLANTED_LIBRARIES} octet_crash_report)
  if(PLANTED_OVERRIDES)
    target_link_options(planted_${name} PRIVATE -Wl,--allow-multiple-definition)
  endif()
endfunction()

add_planted(collector MUTANT 107_least_significant_byte_first PARTS 1a HEADER sockets
  SOURCE ../stages/1-sockets/main.cc LIBRARIES octet_http octet_storage CLI11::CLI11)
add_planted(membership MUTANT 218_accepts_its_death PARTS 5b HEADER nodes SOURCE ../stages/5-swim/main.cc)
add_planted(books MUTANT 603_splits_cut_lines PARTS 6a 6b HEADER nodes
  SOURCE ../stages/6-mapreduce/main.cc LIBRARIES app_wordcount fmt::fmt nlohmann_json::nlohmann_json)
add_planted(audience MUTANT 740_adds_when_it_merges PARTS 7a 7b HEADER nodes SOURCE ../stages/7-crdts/main.cc)

# The clock runs inside the servers.
add_planted(clock MUTANT 961_lazy_clocks_ignore_messages PARTS 2a HEADER nodes
  SOURCE ../programs/service.cc LIBRARIES service_clock app_service stage8_reference CLI11::CLI11 fmt::fmt)

add_executable(planted_exception EXCLUDE_FROM_ALL ../programs/service.cc throwing_clock.cc)
set_target_properties(planted_exception PROPERTIES UNITY_BUILD OFF)
target_link_libraries(planted_exception PRIVATE app_service stage8_reference CLI11::CLI11 fmt::fmt)

# The ring and the box office run inside the servers too.
set(in_the_service HEADER nodes
  SOURCE ../programs/service.cc LIBRARIES app_service stage8_reference CLI11::CLI11 fmt::fmt)
add_planted(ring MUTANT 127_tokens_on_half_of_the_ring PARTS 3a OVERRIDES placement ${in_the_service})
add_planted(office MUTANT 1109_a_key_for_each_request 1129_assumes_that_its_claim_wins PARTS 8k OVERRIDES box-office
  ${in_the_service} demo_8_service_reference.earlier)
add_planted(store MUTANT 331_lazy_restarts_empty PARTS 4c OVERRIDES election HEADER nodes
  SOURCE ${CMAKE_SOURCE_DIR}/stage4-raft/apps/kv/programs/kv_node.cc LIBRARIES stage4_reference octet_tcp CLI11::CLI11)
