#pragma once

#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

#include "graders/harness/sealed/borrowed.h"
#include "graders/harness/sealed/callbacks.h"
#include "graders/harness/sealed/endpoint.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/remote_node.h"
#include "graders/harness/sealed/remote_object.h"
#include "graders/harness/sealed/reply.h"
#include "graders/harness/sealed/sendable.h"

/// Judge side of calls into the solution. The stubs that graders/harness/stubs/ generates for a
/// stage use these templates as follows:
///
///     std::unique_ptr<AnyLease> make_lease() { return sealed::call<&make_lease>(17); }
///     bool admits(const std::string& lock, std::uint64_t token) override {
///       return remote.call<&AnyFence::admits>(21, lock, token);
///     }
namespace octet::sealed {

/// Maps an abstract class of api/solution.h to the judge's proxy for it.
template <class Interface>
struct StubOf;

/// Base class of all generated proxies.
struct Stub {
  explicit Stub(RemoteObject object) : remote(std::move(object)) {}
  RemoteObject remote;
};

namespace detail {

template <class T>
void write_argument([[maybe_unused]] codec::Writer& writer, [[maybe_unused]] const T& value) {
  if constexpr (is_loop<T>) {
    return;  // the worker substitutes its own loop
  } else if constexpr (std::is_abstract_v<T>) {
    writer(dynamic_cast<const Stub&>(value).remote.id());
  } else {
    writer(value);
  }
}

template <class Result>
struct Decoder {
  static Result from(std::string_view bytes) {
    static Arena arena;  // never cleared, since callers can keep returned views indefinitely
    const Arena::Scope scope(arena);
    Result result;
    decode(bytes, result);
    return result;
  }
};

template <>
struct Decoder<void> {
  static void from(std::string_view) {}
};

template <class Interface>
std::unique_ptr<Interface> object(ObjectId id) {
  if (id == 0) return nullptr;
  return std::make_unique<typename StubOf<Interface>::Type>(RemoteObject(id));
}

template <class Interface>
struct Decoder<std::unique_ptr<Interface>> {
  static std::unique_ptr<Interface> from(std::string_view bytes) {
    return object<Interface>(Decoder<ObjectId>::from(bytes));
  }
};

template <class Interface>
struct Decoder<std::vector<std::unique_ptr<Interface>>> {
  static std::vector<std::unique_ptr<Interface>> from(std::string_view bytes) {
    std::vector<std::unique_ptr<Interface>> objects;
    for (const ObjectId id : Decoder<std::vector<ObjectId>>::from(bytes)) {
      objects.push_back(object<Interface>(id));
    }
    return objects;
  }
};

/// Marshals a call with this signature. Parameters of type `T&` are in-out, and the reply carries
/// their new values.
template <class Result, class... Parameters>
struct Call {
  static_assert((can_be_argument<Parameters> && ...) && can_be_result<Result>,
                "a function in api/solution.h can take and return only values that "
                "runtime/codec/bytes.h can encode, or objects of its abstract classes");
  static_assert(!(is_in_out<Parameters> || ...) || std::is_void_v<Result>,
                "a function in api/solution.h that changes an argument must return void");

  static Result with(Bytes request, Parameters... arguments) {
    codec::Writer writer(request);
    (write_argument(writer, arguments), ...);
    const std::string_view reply = round_trip(request);
    if constexpr ((is_in_out<Parameters> || ...)) {
      codec::Reader reader(reply);
      (read_back<Parameters>(reader, arguments), ...);
    } else {
      return Decoder<Result>::from(reply);
    }
  }

  template <class Parameter, class T>
  static void read_back(codec::Reader& reader, T& argument) {
    if constexpr (is_in_out<Parameter>) reader(argument);
  }
};

template <class Result, class... Parameters>
Call<Result, Parameters...> call_of(Result (*)(Parameters...));
template <class Class, class Result, class... Parameters>
Call<Result, Parameters...> call_of(Result (Class::*)(Parameters...));
template <class Class, class Result, class... Parameters>
Call<Result, Parameters...> call_of(Result (Class::*)(Parameters...) const);

}  // namespace detail

/// Calls a function of the solution.
template <auto function, class... Arguments>
auto call(FunctionNumber number, Arguments&&... arguments) {
  return decltype(detail::call_of(function))::with(begin_request(number),
                                                   std::forward<Arguments>(arguments)...);
}

/// Calls a member function of an object of the solution.
template <auto function, class... Arguments>
auto call(const RemoteObject& object, FunctionNumber number, Arguments&&... arguments) {
  return decltype(detail::call_of(function))::with(begin_request(number, object.id()),
                                                   std::forward<Arguments>(arguments)...);
}

/// Calls one of the solution's node factories and returns a proxy whose view() is a `View`.
template <class View, class... Arguments>
std::unique_ptr<AnyNode> make_node(FunctionNumber number, const Arguments&... arguments) {
  Bytes request = begin_request(number);
  codec::Writer writer(request);
  (writer(arguments), ...);
  return std::make_unique<RemoteNode>(
      RemoteObject(detail::Decoder<ObjectId>::from(round_trip(request))), &view_from<View>);
}

}  // namespace octet::sealed
