add_library(app_shards INTERFACE)
target_link_libraries(app_shards INTERFACE app_kv)
