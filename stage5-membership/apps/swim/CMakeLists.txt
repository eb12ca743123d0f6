add_library(app_swim INTERFACE)
target_link_libraries(app_swim INTERFACE octet_tcp)
