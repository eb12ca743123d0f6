# The screen of ./lab watch.
import_library(Curses::curses curses.h ncursesw)

add_library(octet_watch STATIC
  background_command.cc browser.cc curses_display.cc fold.cc keys.cc layout.cc plain_display.cc result.cc saves.cc
  session.cc subject.cc task.cc)
target_link_libraries(octet_watch PUBLIC octet_progress PRIVATE Curses::curses octet_runtime octet_strict)
set_target_properties(octet_watch PROPERTIES UNITY_BUILD_BATCH_SIZE 0)

add_unit_tests(watch_test tests/layout_test.cc tests/task_test.cc LIBRARIES octet_watch)
set_source_files_properties(tests/task_test.cc PROPERTIES COMPILE_DEFINITIONS OCTET_ROOT="${CMAKE_SOURCE_DIR}")
