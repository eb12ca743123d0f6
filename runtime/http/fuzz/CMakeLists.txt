include(fuzz)
add_fuzzers(CODECS reader IN .. SOURCES runtime/http/lines.cc LIBRARIES ${HTTP_PARSER_LIBRARY}
            DEPENDS ../lines.h ../../support/fuzz.h)
