#include "graders/harness/sealed/remote_object.h"

#include <exception>
#include <stdexcept>

#include "graders/harness/results/report.h"
#include "graders/harness/sealed/reply.h"
#include "runtime/codec/bytes.h"

namespace octet::sealed {

ObjectId RemoteObject::id() const {
  if (&worker_ != &WorkerProcess::mine()) {
    throw std::logic_error("this object of the solution was in a process that has ended");
  }
  return id_;
}

void RemoteObject::forget_now() {
  try {
    ask(begin_request(static_cast<FunctionNumber>(LoopFunction::forget)));
  } catch (const std::exception& error) {
    // The object may have called a function of the test, which has failed the test.
    grading::report()->failures.add().set(error.what());
  }
}

Bytes begin_request(FunctionNumber number) {
  Bytes request;
  codec::Writer writer(request);
  std::vector<ObjectId>& forgotten = WorkerProcess::mine().forgotten;
  writer(number, forgotten);
  forgotten.clear();
  return request;
}

Bytes begin_request(FunctionNumber number, ObjectId object) {
  Bytes request = begin_request(number);
  codec::Writer writer(request);
  writer(object);
  return request;
}

}  // namespace octet::sealed
