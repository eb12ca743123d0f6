# cmake/stage.cmake links puzzles_main with the models and mutants of each stage.
add_library(octet_puzzles STATIC rows.cc search.cc verdicts.cc)
target_link_libraries(octet_puzzles PUBLIC octet_lab octet_play PRIVATE octet_strict fmt::fmt)
optimize(octet_puzzles)
add_library(puzzles_main OBJECT EXCLUDE_FROM_ALL main.cc)
target_link_libraries(puzzles_main PRIVATE octet_puzzles octet_strict fmt::fmt)
