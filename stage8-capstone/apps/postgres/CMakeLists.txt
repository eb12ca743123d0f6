# A load balancer for three PostgreSQL servers, run as a subcommand of the service.
find_package(PostgreSQL QUIET)
find_library(PG_QUERY_LIBRARY pg_query)
if(NOT PostgreSQL_FOUND OR NOT PG_QUERY_LIBRARY)
  return()
endif()
find_files(sources ${CMAKE_CURRENT_SOURCE_DIR}/*.cc)
add_library(app_postgres STATIC ${sources})
set_target_properties(app_postgres PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # a single batch parses Asio only once
target_link_libraries(app_postgres PUBLIC octet_http PostgreSQL::PostgreSQL PRIVATE octet_process octet_storage octet_strict fmt::fmt ${PG_QUERY_LIBRARY})
add_folders(fuzz)
