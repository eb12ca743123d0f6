#include "tools/instructor/class/spreadsheets/csv_rows.h"
#include "tools/shared/console/errors.h"

namespace octet::classroom {

/// Replaces csv_rows.cc in the setup without root, so that the staff's other commands still build.
CsvRows split_csv(std::string_view /*text*/, char /*separator*/) {
  throw lab::NoResult("grading a class requires libcsv, which this setup lacks");
}

}  // namespace octet::classroom
