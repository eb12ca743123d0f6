# CTest runs this file to register each graded test, under a name such as 4a.Election.SplitVotesEnd. Unlike
# gtest_discover_tests(), it reads the sources, so tests can be listed and selected before anything has been built.

# read_test_names(FOLDER): sets test_names to the graded tests of a stage.
function(read_test_names folder)
  string(REPLACE "[" "[[]" folder "${folder}")
  file(GLOB_RECURSE sources "${folder}/[!.]*_test.cc")

  set(names)
  foreach(source IN LISTS sources)
    file(READ "${source}" text)
    string(REGEX MATCHALL "\nGRADED_TEST[(][^,]*,[^,]*" found "${text}")
    list(APPEND names ${found})
  endforeach()

  string(REGEX REPLACE "GRADED_TEST[(]|[ \n]" "" names "${names}")
  string(REPLACE , . names "${names}")
  set(test_names ${names} PARENT_SCOPE)
endfunction()

# discover_tests(ID PROGRAM SUITES): registers the tests of one part. SUITES is a regular expression.
function(discover_tests id program suites)
  cmake_path(GET program FILENAME target)
  cmake_path(GET program PARENT_PATH folder)
  cmake_path(GET folder FILENAME stage)
  string(SUBSTRING ${id} 0 1 number)
  list(FILTER test_names INCLUDE REGEX "^(${suites})[.]")
  foreach(name IN LISTS test_names)
    add_test(${id}.${name} "${program}" --gtest_filter=${name})
    set_tests_properties(${id}.${name} PROPERTIES LABELS "graded;${id};stage${number};${stage}" FIXTURES_REQUIRED ${target})
  endforeach()
endfunction()
