#include "windows/windows.h"

#include "runtime/codec/bytes.h"
#include "stage6-mapreduce/api/solution.h"

namespace octet::streams {
namespace {

class ErasedWindows final : public AnyWindows {
 public:
  explicit ErasedWindows(const WindowConfig& config) : windows_(config) {}
  std::vector<Output> receive(std::size_t input, const Item& item) override {
    return windows_.receive(input, item);
  }
  std::string save() const override { return encode(windows_); }
  void restore(const std::string& state) override { decode(state, windows_); }

 private:
  Windows windows_;
};

}  // namespace

std::unique_ptr<AnyWindows> make_windows(const WindowConfig& config) {
  return std::make_unique<ErasedWindows>(config);
}

}  // namespace octet::streams
