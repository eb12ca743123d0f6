# The service: the box office on real processes, and the dashboard from which you break it.
find_package(prometheus-cpp CONFIG QUIET)
if(NOT prometheus-cpp_FOUND)
  return()
endif()
find_package(ZLIB REQUIRED)
embed_page(dashboard ${CMAKE_SOURCE_DIR}/viewer)

# stages/CMakeLists.txt declares the files that call an earlier stage directly, since that stage might be missing.
find_files(sources RECURSE ${CMAKE_CURRENT_SOURCE_DIR}/*.cc)
list(FILTER sources EXCLUDE REGEX "/service/(fuzz|programs|tests)/|/(main|hybrid_clock)[.]cc$")
add_library(app_service STATIC ${sources} ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
target_link_libraries(app_service
  PUBLIC octet_crash_report octet_fleet octet_hosts octet_http octet_tcp OpenSSL::SSL prometheus-cpp::core
  PRIVATE octet_authority octet_files octet_plot octet_resp octet_strict octet_worlds
          CLI11::CLI11 Hiredis::hiredis fmt::fmt nlohmann_json::nlohmann_json ZLIB::ZLIB)
add_templates(app_service octet::service::app web/templates)

# Compiling each top-level folder as one unit saves parsing the same headers for all of its subfolders.
set_target_properties(app_service PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(file IN LISTS sources)
  string(REGEX REPLACE ".*/apps/service/([^/.]+).*" "\\1" folder ${file})
  set_source_files_properties(${file} PROPERTIES UNITY_GROUP ${folder})
endforeach()

add_folders(fuzz stages)
