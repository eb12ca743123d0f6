# The service: an application in three tiers, and the page on which a person breaks it.
embed_page(dashboard cards shards picture charts main)
find_files(sources RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/*.cc)
add_library(octet_service_demo STATIC ${sources} ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
group_by_folder(octet_service_demo ${sources})
target_link_libraries(octet_service_demo
  PUBLIC octet_fleet octet_http OpenSSL::SSL prometheus-cpp::core
  PRIVATE octet_tcp octet_strict CLI11::CLI11 Hiredis::hiredis PostgreSQL::PostgreSQL fmt::fmt nlohmann_json::nlohmann_json)
