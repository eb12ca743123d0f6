# Defines the target HttpParser::HttpParser: llhttp if the system has it, as in runtime/http/parser.h.
find_path(HTTP_PARSER_INCLUDE_DIR NAMES llhttp.h http_parser.h NO_CACHE)
find_library(HTTP_PARSER_LIBRARY NAMES llhttp http_parser NO_CACHE)
include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(HttpParser REQUIRED_VARS HTTP_PARSER_LIBRARY HTTP_PARSER_INCLUDE_DIR)
if(HttpParser_FOUND AND NOT TARGET HttpParser::HttpParser)
  add_library(HttpParser::HttpParser UNKNOWN IMPORTED)
  set_target_properties(HttpParser::HttpParser PROPERTIES IMPORTED_LOCATION ${HTTP_PARSER_LIBRARY})
  target_include_directories(HttpParser::HttpParser SYSTEM INTERFACE ${HTTP_PARSER_INCLUDE_DIR})
  # Forces users of parser.h to be recompiled if llhttp is installed later.
  cmake_path(GET HTTP_PARSER_LIBRARY STEM parser)
  target_compile_definitions(HttpParser::HttpParser INTERFACE OCTET_HTTP_PARSER=${parser})
endif()
