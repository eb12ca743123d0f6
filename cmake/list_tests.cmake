# A script: copies the line GRADED_TEST(...) of each test in SOURCES to OUTPUT, for graders/harness/runner/main.cc.in.
set(all "")
foreach(source IN LISTS SOURCES)
  file(READ ${source} text)
  string(REPLACE ";" "\\073" text "${text}")  # it would separate the items of a list
  string(REGEX MATCHALL "\nGRADED_TEST[(]([^\"{]|\"([^\"\\]|\\\\.)*\")*[)]" tests "${text}")
  string(REPLACE ";" "" tests "${tests}")
  string(APPEND all "#line 1 \"${source}\"${tests}\n")
endforeach()
file(WRITE ${OUTPUT} "${all}")
