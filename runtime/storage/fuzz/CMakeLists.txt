include(fuzz)
add_fuzzers(CODECS record_file IN .. SOURCES runtime/storage/crc32c.cc runtime/storage/flush_mark.cc LIBRARIES isal
            DEPENDS ../../support/fuzz.h ../flush_mark.h)
