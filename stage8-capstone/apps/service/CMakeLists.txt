# The service: the box office on real processes, and the dashboard from which you break it.
find_package(prometheus-cpp CONFIG QUIET)
if(NOT TARGET app_postgres OR NOT prometheus-cpp_FOUND)
  return()
endif()
embed_page(dashboard)
set(patterns *.cc dashboard/*.cc frontend/*.cc gossip/*.cc logs/*.cc observing/*.cc office/*.cc store/*.cc supervisor/*.cc
             tls/*.cc web/*.cc)
list(TRANSFORM patterns PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
find_files(sources ${patterns})
add_library(app_service STATIC ${sources} ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
group_by_folder(app_service ${sources})
target_link_libraries(app_service
  PUBLIC app_postgres octet_crash_report octet_fleet octet_hosts octet_http octet_tcp OpenSSL::SSL prometheus-cpp::core
  PRIVATE octet_authority octet_resp octet_strict CLI11::CLI11 Hiredis::hiredis fmt::fmt nlohmann_json::nlohmann_json)
add_folders(fuzz pieces)
