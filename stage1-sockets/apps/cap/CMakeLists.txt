add_library(app_cap INTERFACE)
target_link_libraries(app_cap INTERFACE octet_runtime)
