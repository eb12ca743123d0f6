#include "graders/harness/sealed/remote_object.h"

#include <exception>
#include <stdexcept>

#include "graders/harness/sandbox/report.h"
#include "graders/harness/sealed/reply.h"
#include "runtime/codec/bytes.h"

namespace octet::sealed {

ObjectId RemoteObject::id() const {
  if (&worker_ != &WorkerProcess::current()) {
    throw std::logic_error("this object of the solution was in a process that has ended");
  }
  return id_;
}

void RemoteObject::release_now() {
  try {
    round_trip(begin_request(static_cast<FunctionNumber>(LoopFunction::release)));
  } catch (const std::exception& error) {
    // The destructor could have invoked a callback that failed the test.
    grading::record_failure(error.what());
  }
}

Bytes begin_request(FunctionNumber number) {
  Bytes request;
  codec::Writer writer(request);
  std::vector<ObjectId>& released = WorkerProcess::current().released;
  writer(number, released);
  released.clear();
  return request;
}

Bytes begin_request(FunctionNumber number, ObjectId object) {
  Bytes request = begin_request(number);
  codec::Writer writer(request);
  writer(object);
  return request;
}

}  // namespace octet::sealed
