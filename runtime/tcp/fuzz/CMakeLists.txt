include(fuzz)
add_fuzzers(CODECS bytes IN ../../codec DEPENDS ../../support/fuzz.h ../hello.h)
