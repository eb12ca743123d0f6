include(fuzz)
add_fuzzers(CODECS otlp IN ../electives/tracing
            SOURCES runtime/text/untrusted_text.cc runtime/text/utf8.cc
            DEPENDS ../../../../runtime/support/fuzz.h ../../../../runtime/http/json.h)
add_fuzzers(CODECS charge_record IN ../stages/8-box-office DEPENDS ../../../../runtime/support/fuzz.h)
