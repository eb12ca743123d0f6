add_library(app_queue INTERFACE)
target_link_libraries(app_queue INTERFACE octet_tcp)
