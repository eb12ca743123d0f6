add_library(octet_puzzles STATIC rows.cc search.cc verdicts.cc)
target_link_libraries(octet_puzzles PUBLIC octet_lab octet_play PRIVATE octet_strict fmt::fmt)
optimize(octet_puzzles)
add_library(puzzles_main OBJECT EXCLUDE_FROM_ALL main.cc)
target_link_libraries(puzzles_main PRIVATE octet_puzzles octet_strict fmt::fmt)

# puzzles_N records the puzzles of stage N, from its models and mutants.
foreach(n RANGE 1 9)
  if(TARGET grade_${n}_variants)
    link_like_grader(puzzles_${n} grade_${n}_variants puzzles_main)
  endif()
endforeach()
