#include "graders/harness/sandbox/locations.h"

namespace octet::grading {

const char* const source_folder = OCTET_SOURCE_DIR;
const char* const explainer_program = OCTET_EXPLAINER;

}  // namespace octet::grading
