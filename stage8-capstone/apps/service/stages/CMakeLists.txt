# The programs that run the code of earlier stages for the service (../README.md). Each links only its own parts, so that
# a missing stage or a broken draft affects nothing else.

# add_piece(NAME FOLDER PARTS ... [LIBRARIES ...]): builds FOLDER/main.cc as piece_NAME_starter and piece_NAME_reference,
# for whichever of these solutions the tree has.
function(add_piece name folder)
  cmake_parse_arguments(PIECE "" "" "PARTS;LIBRARIES" ${ARGN})
  string(SUBSTRING "${PIECE_PARTS}" 0 1 stage)

  foreach(solution starter reference)
    set(library stage${stage}_${solution})
    if(NOT TARGET ${library})
      continue()
    endif()

    set(program piece_${name}_${solution})
    solution_libraries(code ${library} ${PIECE_PARTS})
    add_executable(${program} EXCLUDE_FROM_ALL ${folder}/main.cc)
    target_compile_options(${program} PRIVATE $<TARGET_PROPERTY:${library},INTERFACE_COMPILE_OPTIONS>)
    target_link_libraries(${program} PRIVATE ${code} ${PIECE_LIBRARIES} octet_codec octet_crash_report octet_strict)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/stage8-capstone)
  endforeach()
endfunction()

add_piece(collector 1-sockets PARTS 1a LIBRARIES octet_http octet_storage CLI11::CLI11)
add_piece(membership 5-swim PARTS 5b)
add_piece(books 6-mapreduce PARTS 6a 6b LIBRARIES app_wordcount CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)
add_piece(audience 7-crdts PARTS 7a 7b)

# The clock stamps every record on a purchase's way, so it runs inside the service's own program.
if(NOT TARGET stage2_starter.clocks)
  return()
endif()
add_library(service_clock OBJECT EXCLUDE_FROM_ALL 2-clocks/hybrid_clock.cc)
target_link_libraries(service_clock PRIVATE octet_codec octet_strict)

foreach(solution IN LISTS stage_solutions)
  set(whose starter)
  if(NOT solution STREQUAL starter)
    available_solution(whose 2a reference)
  endif()

  add_library(demo_8_service_${solution}.earlier INTERFACE)
  target_link_libraries(demo_8_service_${solution}.earlier INTERFACE
    $<TARGET_OBJECTS:service_clock> $<TARGET_OBJECTS:stage2_${whose}.clocks>)
  add_dependencies(demo_8_service_${solution}.earlier service_clock stage2_${whose}.clocks)
endforeach()
