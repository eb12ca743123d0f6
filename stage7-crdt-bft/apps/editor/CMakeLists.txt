# Collaborative editor: three servers that replicate a document, and their web page.
file(READ page/overview.html overview)
embed_page(.)
add_library(app_editor STATIC browser_page.cc document.cc characters.cc link.cc merge.cc server.cc
                                ${CMAKE_CURRENT_BINARY_DIR}/embedded_page.cc)
target_link_libraries(app_editor
  PUBLIC octet_http octet_worlds nlohmann_json::nlohmann_json
  PRIVATE octet_strict fmt::fmt)
optimize(app_editor)  # three pages poll 20 times a second
