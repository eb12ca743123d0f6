#include "graders/stage1-sockets/kv/decoder_fixture.h"

#include "graders/harness/graded_test.h"

namespace octet::grading {

DecoderFixture::DecoderFixture(sockets::RespLimits limits)
    : decoder_(sockets::make_resp_decoder(limits)) {}

std::vector<RespValue> DecoderFixture::feed(std::string_view bytes) {
  std::string read_buffer(bytes);
  fed_ += bytes.size();
  decoder_->feed(read_buffer);

  std::vector<RespValue> values;
  while (auto value = decoder_->next()) {
    values.push_back(std::move(*value));
    if (values.size() <= fed_) continue;
    fail(
        "next() must return nullopt once the input is used up, but it returned more values than it "
        "was fed bytes" +
        cite("1b.2"));
  }

  if (decoder_->next())
    fail("next() returned nothing, and then a value without any new bytes" + cite("1b.2"));
  read_buffer.assign(read_buffer.size(), '?');
  return values;
}

void DecoderFixture::expect(std::string_view bytes, const std::vector<RespValue>& values) {
  const std::vector<RespValue> got = feed(bytes);
  const auto error = decoder_->error();
  if (!error && got == values) return;
  fail_claim("fed " + escaped(bytes) + "\nexpected " + shown(values) + "\n     got " +
             (error ? "the error: " + *error : shown(got)));
}

void DecoderFixture::expect_refused(std::string_view bytes,
                                    const std::vector<RespValue>& values_before) {
  const std::vector<RespValue> got = feed(bytes);
  if (got != values_before) {
    fail_claim("fed " + escaped(bytes) + "\nexpected " + shown(values_before) +
               ", then an error\n     got " + shown(got));
  }
  if (!in_error()) {
    fail_claim("fed " + escaped(bytes) +
               "\nexpected an error\n     got none: the decoder waits for more bytes");
  }

  const std::string error = *decoder_->error();
  const std::vector<RespValue> after = feed("+OK\r\n+OK\r\n+OK\r\n");
  EXPECT_TRUE(after.empty()) << "next() returned " << shown(after) << " after an error"
                             << cite("1b.8");
  for (const char* more : {"", ":x\r\n", "$-2\r\n"}) {
    feed(more);
    ASSERT_EQ(decoder_->error(), error) << "a later feed() must not change error()" << cite("1b.8");
  }
}

}  // namespace octet::grading
