# A model as a game. cmake/stage.cmake links play_main with the tests and the solution of each part.
add_library(octet_play STATIC child.cc game.cc input_queues.cc live.cc session.cc table.cc)
target_link_libraries(octet_play
  PUBLIC octet_worlds nlohmann_json::nlohmann_json
  PRIVATE octet_grading octet_view octet_strict fmt::fmt)

add_library(play_main OBJECT EXCLUDE_FROM_ALL main.cc)
target_link_libraries(play_main PRIVATE octet_http octet_play octet_trials octet_view octet_strict fmt::fmt)

if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/tests)
  add_executable(play_toy tests/toy_part.cc)
  target_link_libraries(play_toy PRIVATE play_main octet_trials octet_strict)
  add_unit_tests(play_test tests/live_test.cc tests/server_test.cc
    LIBRARIES octet_play octet_grading octet_http octet_process PROGRAMS PLAY_TOY=play_toy)
endif()
