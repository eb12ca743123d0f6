# The programs that run the code of earlier stages for the service (README.md). Each links only its own parts, so that
# a missing stage or a broken draft affects nothing else.

# add_piece(NAME PARTS ... [LIBRARIES ...]): builds NAME.cc as piece_NAME_starter and piece_NAME_reference, for whichever
# of these solutions the tree has.
function(add_piece name)
  cmake_parse_arguments(PIECE "" "" "PARTS;LIBRARIES" ${ARGN})
  string(SUBSTRING "${PIECE_PARTS}" 0 1 stage)

  foreach(solution starter reference)
    set(library stage${stage}_${solution})
    if(NOT TARGET ${library})
      continue()
    endif()

    set(program piece_${name}_${solution})
    solution_libraries(code ${library} ${PIECE_PARTS})
    add_executable(${program} EXCLUDE_FROM_ALL ${name}.cc)
    target_compile_options(${program} PRIVATE $<TARGET_PROPERTY:${library},INTERFACE_COMPILE_OPTIONS>)
    target_link_libraries(${program} PRIVATE ${code} ${PIECE_LIBRARIES} octet_codec octet_crash_report octet_strict)
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/stage8-capstone)
  endforeach()
endfunction()

add_piece(collector PARTS 1a LIBRARIES octet_http CLI11::CLI11)
add_piece(clock PARTS 2a)
add_piece(membership PARTS 5b)
add_piece(books PARTS 6a 6b LIBRARIES app_wordcount CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)
add_piece(audience PARTS 7a 7b)
