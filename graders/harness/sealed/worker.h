#pragma once

#include <any>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <span>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "graders/harness/sealed/borrowed.h"
#include "graders/harness/sealed/protocol.h"
#include "graders/harness/sealed/sendable.h"
#include "runtime/codec/bytes.h"

namespace asio {
class io_context;
}

/// Worker side of sealed grading. A worker links the solution, api/adapters/ and a dispatch table
/// that graders/harness/stubs/ generates from api/solution.h.
namespace octet::sealed {

/// Interface through which code in the worker talks to the judge.
class Judge {
 public:
  virtual ~Judge() = default;

  /// Handles requests until the judge sends an empty frame.
  virtual void serve() = 0;

  /// Invokes a callback (callbacks.h), immediately if the judge is waiting and otherwise with the
  /// next request.
  virtual void call_back(const Bytes& call) = 0;

  /// Replies early to a request that will never return. From then on, exceptions from the solution
  /// terminate this process.
  virtual void detach() = 0;
};
Judge& judge();

/// Returns the event loop to pass to the solution's new objects.
asio::io_context& loop();
void dispatch_loop_call(LoopFunction function, codec::Reader& arguments, codec::Writer& result);

/// Decodes the arguments, calls one function of the solution, and encodes its result.
using WorkerFunction = void (*)(codec::Reader& arguments, codec::Writer& result);

/// Returns the stage's generated dispatch table, which excludes the built-in functions.
std::span<const WorkerFunction> functions();

struct WorkerNode {
  std::unique_ptr<AnyNode> node;
  void (*write_view)(const std::any& view, codec::Writer& writer);
  Bytes last_view = {};  // last view sent to the judge
};

/// Decodes the next argument of a request.
template <class T>
T read_argument(codec::Reader& arguments) {
  T argument{};
  arguments(argument);
  return argument;
}

/// Owns the objects for which the judge holds handles.
class Objects {
 public:
  template <class T>
  ObjectId add(std::unique_ptr<T> object) {
    if (!object) return 0;
    objects_.push_back(std::shared_ptr<T>(std::move(object)));
    return static_cast<ObjectId>(objects_.size());
  }
  template <class T>
  T& at(ObjectId id) {
    return *static_cast<T*>(objects_.at(id - 1).get());
  }
  std::size_t count() const { return objects_.size(); }  // including released ones
  void release(ObjectId id) { objects_.at(id - 1).reset(); }
  void clear() {
    while (!objects_.empty()) objects_.pop_back();
  }

 private:
  std::deque<std::shared_ptr<void>> objects_;  // ids are never reused
};
Objects& objects();

namespace detail {

template <class T>
void write_result(codec::Writer& writer, T& result) {
  if constexpr (codec::is_a<T, std::unique_ptr>) {
    writer(objects().add(std::move(result)));
  } else if constexpr (are_objects<T>) {
    std::vector<ObjectId> ids;
    for (auto& each : result) ids.push_back(objects().add(std::move(each)));
    writer(ids);
  } else {
    writer(result);
  }
}

/// Holds a decoded argument for the duration of a call.
template <class Parameter, class T = std::remove_cvref_t<Parameter>>
struct Argument {
  explicit Argument(codec::Reader& reader) { reader(value); }
  Parameter get() { return static_cast<Parameter>(value); }
  void write_back(codec::Writer& writer) {
    if constexpr (is_in_out<Parameter>) writer(value);
  }
  T value{};
};

template <class Parameter, class T>
  requires std::is_abstract_v<T>
struct Argument<Parameter, T> {
  explicit Argument(codec::Reader& reader) { reader(id); }
  Parameter get() { return objects().at<T>(id); }
  void write_back(codec::Writer&) {}
  ObjectId id = 0;
};

template <class Parameter>
struct Argument<Parameter, asio::io_context> {
  explicit Argument(codec::Reader&) {}
  asio::io_context& get() { return loop(); }
  void write_back(codec::Writer&) {}
};

template <class... Parameters, class Function>
void call(codec::Reader& reader, codec::Writer& writer, const Function& function) {
  std::tuple<Argument<Parameters>...> arguments{Argument<Parameters>(reader)...};
  const auto run = [&](auto&... each) -> decltype(auto) { return function(each.get()...); };
  if constexpr (std::is_void_v<decltype(std::apply(run, arguments))>) {
    std::apply(run, arguments);
    std::apply([&](auto&... each) { (each.write_back(writer), ...); }, arguments);
  } else {
    auto result = std::apply(run, arguments);
    write_result(writer, result);
  }
}

template <class Result, class... Parameters>
void call_free(Result (*function)(Parameters...), codec::Reader& reader, codec::Writer& writer) {
  call<Parameters...>(reader, writer, function);
}

template <class Interface, class Function, class... Parameters>
void call_member(Function function, codec::Reader& reader, codec::Writer& writer) {
  auto& object = objects().at<Interface>(read_argument<ObjectId>(reader));
  call<Parameters...>(reader, writer, [&](auto&&... arguments) -> decltype(auto) {
    return (object.*function)(std::forward<decltype(arguments)>(arguments)...);
  });
}

template <class Interface, class Class, class Result, class... Parameters>
void call_method(Result (Class::*function)(Parameters...), codec::Reader& reader,
                 codec::Writer& writer) {
  call_member<Interface, decltype(function), Parameters...>(function, reader, writer);
}
template <class Interface, class Class, class Result, class... Parameters>
void call_method(Result (Class::*function)(Parameters...) const, codec::Reader& reader,
                 codec::Writer& writer) {
  call_member<Interface, decltype(function), Parameters...>(function, reader, writer);
}

template <class View>
void write_view(const std::any& view, codec::Writer& writer) {
  if constexpr (std::is_same_v<View, NoView>) {
    writer(NoView());
  } else {
    writer(std::any_cast<const View&>(view));
  }
}

template <class View, class... Parameters>
void call_maker(std::unique_ptr<AnyNode> (*make)(Parameters...), codec::Reader& reader,
                codec::Writer& writer) {
  call<Parameters...>(reader, writer, [make](auto&&... arguments) {
    return std::make_unique<WorkerNode>(
        WorkerNode{make(std::forward<decltype(arguments)>(arguments)...), &write_view<View>});
  });
}

}  // namespace detail

/// Templates from which the dispatch table's entries are instantiated.
template <auto f>
void function(codec::Reader& arguments, codec::Writer& result) {
  detail::call_free(f, arguments, result);
}

template <class Interface, auto f>
void method(codec::Reader& arguments, codec::Writer& result) {
  detail::call_method<Interface>(f, arguments, result);
}

template <auto make, class View>
void node_maker(codec::Reader& arguments, codec::Writer& result) {
  detail::call_maker<View>(make, arguments, result);
}

}  // namespace octet::sealed

namespace cereal {

/// Decodes a callback number into a function that calls the judge.
template <class... Arguments>
void CEREAL_LOAD_FUNCTION_NAME(octet::codec::Reader& reader,
                               std::function<void(Arguments...)>& function) {
  std::uint32_t number = 0;
  reader(number);
  if (number == 0) return;
  function = [number](const std::remove_cvref_t<Arguments>&... arguments) {
    octet::Bytes call;
    octet::codec::Writer writer(call);
    writer(number, arguments...);
    octet::sealed::judge().call_back(call);
  };
}

}  // namespace cereal
