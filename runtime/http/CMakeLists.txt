# HTTP/1.1 parser, client and server.
add_library(octet_http STATIC allowed_hosts.cc client.cc fields.cc lines.cc reader.cc server.cc signature.cc)
target_link_libraries(octet_http PUBLIC octet_net PRIVATE octet_strict fmt::fmt Sodium::Sodium)
if(HttpParser_FOUND)
  target_link_libraries(octet_http PUBLIC HttpParser::HttpParser)
else()  # not available on conda-forge
  lacks_packages(packages.txt missing_http_parser)
  add_dependencies(octet_http missing_http_parser)
endif()

add_unit_tests(http_test tests/reader_test.cc tests/server_test.cc LIBRARIES octet_http)
add_folders(fuzz)
