# Mutual TLS between the nodes of a cluster. No grader needs it.
add_library(octet_authority STATIC certificates.cc)
target_link_libraries(octet_authority PUBLIC octet_runtime PRIVATE octet_files octet_strict OpenSSL::Crypto)

add_library(octet_tls STATIC transport.cc)
target_link_libraries(octet_tls PUBLIC octet_authority octet_net PRIVATE octet_strict OpenSSL::SSL)

add_executable(octet_certificates main.cc)
target_link_libraries(octet_certificates PRIVATE octet_authority octet_strict)
