// Checks that a broker parses or rejects arbitrary requests and batches without crashing.
#include "stage6-mapreduce/apps/kafka/messages.h"
#include "stage6-mapreduce/apps/kafka/record_batch.h"

namespace octet::kafka {
namespace {

template <class... Requests>
void read_request(std::string_view bytes) try {
  Reader reader(bytes, /*version=*/0);
  RequestHeader header;
  reader.read(header);
  const auto read_if_meant = [&]<class Request>(const Request&) {
    if (header.key == Request::api.key) read<Request>(reader.remaining(), header.version);
  };
  (read_if_meant(Requests()), ...);
} catch (const DecodeError&) {
  return;
}

}  // namespace
}  // namespace octet::kafka

extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  using namespace octet::kafka;
  read_request<Metadata, CreateTopics, InitProducerId, Produce, Fetch, ListOffsets, FindCoordinator,
               JoinGroup, SyncGroup, Heartbeat, LeaveGroup, OffsetCommit, OffsetFetch>(
      {data, size});
  batch_of({data, size});
  return 0;
}
