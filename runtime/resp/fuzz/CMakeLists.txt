include(fuzz)
add_fuzzers(CODECS request_reader IN .. SOURCES runtime/resp/words.cc LIBRARIES hiredis DEPENDS ../../support/fuzz.h)
