# A source that sends a CSV file to a topic.
find_library(CSV_LIBRARY csv)
mark_as_advanced(CSV_LIBRARY)
if(NOT CSV_LIBRARY OR NOT TARGET app_kafka_client)
  return()
endif()
add_library(app_connect STATIC csv_file.cc settings.cc source.cc)
target_link_libraries(app_connect PUBLIC app_kafka_client PRIVATE octet_storage octet_strict fmt::fmt ${CSV_LIBRARY})
