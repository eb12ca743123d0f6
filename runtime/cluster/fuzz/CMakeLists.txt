include(fuzz)
add_fuzzers(CODECS cluster_file IN .. SOURCES runtime/net/address.cc LIBRARIES fmt
            DEPENDS ../../net/address.cc ../../support/fuzz.h)
