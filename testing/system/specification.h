#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>

#include "checker/linearizability/recorder.h"
#include "runtime/codec/bytes.h"
#include "runtime/trace/event.h"
#include "runtime/type_erasure/erased_node.h"

/// A *model* says what a system would do if it handled one call at a time. It can be an object of
/// your own, which encode() must accept, with an apply() for each type of input:
///
///     struct RegisterModel {
///       int value = 0;
///
///       Output apply(const Read&) { return Value{value}; }
///       Output apply(const Write& write) {
///         value = write.value;
///         return Written{};
///       }
///       static Outcome outcome(const TimedOut&) { return Outcome::unknown; }  // otherwise `ok`
///     };
///
/// With a static `key(const Get&)` for each type of input, every key gets an object of its own,
/// which is much faster to check. Or it can translate calls for our store, queue or lock:
///
///     struct StoreModel {
///       static Invocation invocation(const Get& get) { return {get.key, Invocation::Kind::get}; }
///       static Completion completion(const Got& got) { return {.value = got.value}; }
///       ...
///     };
namespace octet {

using checker::Invocation;
using trace::Outcome;

/// The result of an Invocation.
struct Completion {
  Outcome outcome = Outcome::ok;
  std::string value = {};  // that a get or a dequeue returns
  bool succeeded = true;  // whether a cas swapped, a dequeue got a value or an acquire got the lock
};

namespace grading {

/// A model without its types. Calls and results are encoded inputs and outputs.
struct Specification {
  std::function<Invocation(std::string_view input)> invocation;
  std::function<Completion(std::string_view output)> completion;
  std::function<Shown(std::string_view input)> show_input;
  std::function<Shown(std::string_view output)> show_output;

  /// Only for an object of the user's own. Updates the encoded object, and returns the output.
  std::function<Bytes(Bytes& object, std::string_view input)> apply = {};
  Bytes initial_object = {};
};

/// Decodes a variant, and passes its content to `visitor`.
template <class Variant>
auto visit_encoded(std::string_view bytes, const auto& visitor) {
  Variant value;
  decode(bytes, value);
  return std::visit(visitor, value);
}

template <class Model, class Input>
Invocation invocation_of(const Input& input) {
  if constexpr (requires { Model::invocation(input); }) {
    return Model::invocation(input);
  } else if constexpr (requires { Model::key(input); }) {
    return {encode(Model::key(input))};
  } else {
    return {};
  }
}

template <class Model, class Input>
concept Translates = requires(const Input& input) { Model::invocation(input); };

template <class Model, class Input>
concept HasKey = requires(const Input& input) { Model::key(input); };

template <class Model, class Protocol, class... Inputs>
Specification specification_of(const Model& initial, std::type_identity<std::variant<Inputs...>>) {
  using Input = Protocol::Input;
  using Output = Protocol::Output;
  Specification erased{.invocation =
                           [](std::string_view input) {
                             return visit_encoded<Input>(input, [](const auto& call) {
                               return invocation_of<Model>(call);
                             });
                           },
                       .completion = {},
                       .show_input = &type_erasure::show<Input>,
                       .show_output = &type_erasure::show<Output>};

  if constexpr ((Translates<Model, Inputs> || ...)) {
    static_assert((Translates<Model, Inputs> && ...),
                  "a model needs an invocation() for every type of input");
    erased.completion = [](std::string_view output) {
      return visit_encoded<Output>(
          output, [](const auto& result) -> Completion { return Model::completion(result); });
    };
  } else {
    static_assert((HasKey<Model, Inputs> && ...) || !(HasKey<Model, Inputs> || ...),
                  "a model needs a key() for every type of input, or for none");
    erased.completion = [](std::string_view output) {
      return visit_encoded<Output>(output, [](const auto& result) -> Completion {
        if constexpr (requires { Model::outcome(result); }) return {Model::outcome(result)};
        return {};
      });
    };

    erased.initial_object = encode(initial);
    erased.apply = [initial](Bytes& encoded, std::string_view input) {
      Model object = initial;
      decode(encoded, object);
      const auto output =
          visit_encoded<Input>(input, [&](const auto& call) { return Output(object.apply(call)); });
      encoded = encode(object);
      return encode(output);
    };
  }
  return erased;
}

}  // namespace grading
}  // namespace octet
