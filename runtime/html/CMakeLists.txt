# Pages without scripts, made from templates. add_templates() gives a library its own (cmake/page.cmake).
add_library(octet_html STATIC templates.cc)
target_link_libraries(octet_html PUBLIC octet_runtime nlohmann_json::nlohmann_json PRIVATE octet_strict fmt::fmt)
add_unit_tests(html_tests tests/templates_test.cc LIBRARIES octet_html)
