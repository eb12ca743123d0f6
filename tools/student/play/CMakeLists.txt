# A model as a game.
add_library(octet_play STATIC child.cc game.cc input_queues.cc live.cc session.cc table.cc)
target_link_libraries(octet_play
  PUBLIC octet_worlds nlohmann_json::nlohmann_json
  PRIVATE octet_grading octet_view octet_strict fmt::fmt)

add_library(play_main OBJECT EXCLUDE_FROM_ALL main.cc)
target_link_libraries(play_main PRIVATE octet_http octet_play octet_trials octet_strict fmt::fmt)

# A server such as grade_4_starter.4a.play is an extra target, declared together with those of the stage's other parts.
string(REGEX MATCHALL "grade_[0-9a-z_]+[.][0-9][a-z][.]play" servers "${OCTET_EXTRA_TARGETS}")
list(TRANSFORM servers REPLACE "[.].*" "" OUTPUT_VARIABLE runners)
list(REMOVE_DUPLICATES runners)
existing(runners ${runners})
foreach(runner IN LISTS runners)
  get_target_property(stage ${runner} SOURCE_DIR)
  get_directory_property(parts DIRECTORY ${stage} OCTET_PARTS)
  list(TRANSFORM parts PREPEND ${runner}.)
  existing(graders ${parts})
  foreach(grader IN LISTS graders)
    link_like_grader(${grader}.play ${grader} play_main)
  endforeach()
endforeach()

if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/tests)
  add_executable(play_toy tests/toy_part.cc)
  target_link_libraries(play_toy PRIVATE play_main octet_trials octet_strict)
  add_unit_tests(play_test tests/live_test.cc tests/server_test.cc
    LIBRARIES octet_play octet_grading octet_http octet_process PROGRAMS PLAY_TOY=play_toy)
endif()
