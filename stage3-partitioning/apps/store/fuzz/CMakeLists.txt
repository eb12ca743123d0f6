include(fuzz)
add_fuzzers(CODECS maps IN .. LIBRARIES fmt DEPENDS ../../../../runtime/parse.h ../../../../runtime/support/fuzz.h)
