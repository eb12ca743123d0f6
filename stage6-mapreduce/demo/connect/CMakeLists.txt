# A source that sends a CSV file to a topic. It is built only if the packages of
# tools/packages/run-connect.txt are installed.
find_library(CSV_LIBRARY csv)
mark_as_advanced(CSV_LIBRARY)
if(NOT CSV_LIBRARY OR NOT TARGET octet_kafka_client)
  return()
endif()
add_library(octet_connect STATIC csv_file.cc settings.cc source.cc)
target_link_libraries(octet_connect PUBLIC octet_kafka_client PRIVATE octet_strict fmt::fmt ${CSV_LIBRARY})
