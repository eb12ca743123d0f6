#pragma once

#include <any>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "graders/harness/sealed/borrowed.h"
#include "runtime/codec/json.h"
#include "runtime/type_erasure/any_node.h"

/// The audit checks that a node's behavior depends solely on the events it has handled.
///
/// Since all simulated nodes share one process, they could agree through a global variable without
/// ever sending a message. We therefore record a sample of incarnations and, after the test, have
/// one fresh process replay them in turn without the other nodes. The test fails if any effect or
/// view differs. Basing the sample on the seed ensures the same verdict with and without sealing.
namespace octet::grading {

/// A node's configuration and the default one, in JSON.
struct ShownConfig {
  std::string actual;
  std::string usual;
};

/// Type-erased form of a node factory from api/solution.h.
struct NodeMaker {
  std::unique_ptr<AnyNode> (*make)(std::string_view encoded_arguments);
  Bytes (*encode_view)(const std::any& view);
  ShownConfig (*show_config)(std::string_view encoded_arguments);
};

/// Creates a node that the audit can sample, where `maker` must have static storage duration.
std::unique_ptr<AnyNode> make_audited(const NodeMaker& maker, Bytes arguments);

namespace detail {

template <auto make, class View, class Function = decltype(make)>
struct Audited;

template <auto make, class View, class... Parameters>
struct Audited<make, View, std::unique_ptr<AnyNode> (*)(Parameters...)> {
  static std::unique_ptr<AnyNode> call(Parameters... arguments) {
    static constexpr NodeMaker maker{&from_bytes, &encode_view, &show_config};
    return make_audited(maker, (Bytes() + ... + encode(arguments)));
  }

  using Arguments = std::tuple<std::remove_cvref_t<Parameters>...>;

  static Arguments decoded(std::string_view bytes) {
    Arguments arguments;
    codec::Reader reader(bytes);
    std::apply([&](auto&... each) { (reader(each), ...); }, arguments);
    return arguments;
  }

  static std::unique_ptr<AnyNode> from_bytes(std::string_view bytes) {
    return std::apply(make, decoded(bytes));
  }

  /// The configuration is a factory's first argument, if it has one.
  static ShownConfig show_config(std::string_view bytes) {
    if constexpr (sizeof...(Parameters) == 0) {
      return {};
    } else {
      using Config = std::tuple_element_t<0, Arguments>;
      return {codec::to_json(std::get<0>(decoded(bytes))), codec::to_json(Config{})};
    }
  }

  static Bytes encode_view(const std::any& view) {
    if constexpr (std::is_void_v<View>) {
      throw std::logic_error("a grader that looks at a view must name its type in audited<>");
    } else {
      return encode(std::any_cast<const View&>(view));
    }
  }
};

}  // namespace detail

/// Wraps the factory `make` from api/solution.h for use in the simulator, given the node's `View`
/// type.
///
///     world.add(id, [=] { return audited<make_server, View>(config); });
template <auto make, class View = void>
inline constexpr auto audited = &detail::Audited<make, View>::call;

}  // namespace octet::grading
