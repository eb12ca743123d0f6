#pragma once

namespace octet::grading {

/// From now on, records in the report where this thread, or its copy in a fork, last threw a
/// std::exception. We have to do so at the throw, because the stack is gone by the time an
/// exception is caught.
void record_throws();

}  // namespace octet::grading
