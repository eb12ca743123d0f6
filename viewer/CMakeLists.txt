find_package(ZLIB REQUIRED)

add_subdirectory(explain)

find_files(sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cc picture/*.cc)
set(of_histories checked_run.cc picture/cycle.cc)
set(hot json_string.cc outages.cc roles.cc run_data.cc timers.cc)  # they look at every event of a run
list(REMOVE_ITEM sources ${of_histories} ${hot})

add_library(octet_run_data OBJECT ${hot})
target_link_libraries(octet_run_data PRIVATE octet_worlds octet_strict fmt::fmt nlohmann_json::nlohmann_json)
optimize(octet_run_data)

add_library(octet_view STATIC $<TARGET_OBJECTS:octet_run_data> ${sources})
target_link_libraries(octet_view
  PUBLIC octet_worlds
  PRIVATE octet_explain octet_strict fmt::fmt nlohmann_json::nlohmann_json Sodium::Sodium ZLIB::ZLIB)

# Draws the checker's findings. Keeping this apart lets ./lab view do without the checker.
add_library(octet_history_view STATIC ${of_histories})
target_link_libraries(octet_history_view PUBLIC octet_history octet_view PRIVATE octet_strict fmt::fmt)

add_unit_tests(view_test tests/picture_test.cc tests/recording_test.cc tests/timers_test.cc
  LIBRARIES octet_history_view EXPAT::EXPAT nlohmann_json::nlohmann_json)
if(TARGET view_test)
  # Writes traces for the tests of the view: a failing run, a similar run that passes, and a short
  # and a long run with every kind of fault.
  add_executable(view_example tests/example.cc)
  target_link_libraries(view_example PRIVATE octet_view octet_examples octet_strict fmt::fmt)
endif()
