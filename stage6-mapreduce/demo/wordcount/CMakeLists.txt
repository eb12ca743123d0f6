# Word count with real worker processes, for any solution of parts 6a and 6b.
add_library(octet_wordcount STATIC coordinator.cc picture.cc timeline.cc worker.cc)
target_link_libraries(octet_wordcount PUBLIC octet_tcp octet_fleet PRIVATE octet_strict fmt::fmt)
foreach(whose IN ITEMS starter reference)
  if(TARGET demo_6_wordcount_${whose})
    target_link_libraries(demo_6_wordcount_${whose} PRIVATE octet_wordcount)
  endif()
endforeach()
