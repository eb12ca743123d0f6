# A load balancer for three PostgreSQL servers, and a version of the service that runs on them.
find_package(PostgreSQL QUIET)
find_library(PG_QUERY_LIBRARY pg_query)
if(NOT TARGET app_service OR NOT PostgreSQL_FOUND OR NOT PG_QUERY_LIBRARY)
  return()
endif()
find_files(sources ${CMAKE_CURRENT_SOURCE_DIR}/*.cc)
add_library(app_postgres STATIC ${sources})
set_target_properties(app_postgres PROPERTIES UNITY_BUILD_BATCH_SIZE 0)  # a single batch parses Asio only once
target_link_libraries(app_postgres
  PUBLIC app_service PostgreSQL::PostgreSQL
  PRIVATE octet_process octet_storage octet_strict CLI11::CLI11 fmt::fmt ${PG_QUERY_LIBRARY})

# Our program links the same code of earlier stages as the service.
foreach(solution IN LISTS stage_solutions)
  if(TARGET demo_8_service_${solution}.earlier)
    add_library(demo_8_postgres_service_${solution}.earlier ALIAS demo_8_service_${solution}.earlier)
  endif()
endforeach()

add_folders(fuzz)
