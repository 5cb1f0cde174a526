#pragma once
// A thread with a name, which `top -H`, debuggers and core dumps show. The system may refuse a
// thread at any time, because the frontend shares its limit of tasks with its scripts. That must
// not end a frontend that serves, so start threads inside try_starting_threads().

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "base/time.h"

namespace leasehold {

/// Runs `step`, which starts threads. If the system refuses one, or its descriptor, the step ends
/// there, and the error says which limits to check.
Result<void> try_starting_threads(const std::function<void()>& step);

/// Linux keeps the first 15 characters.
void name_this_thread(const std::string& name);

/// Declare it after the members that its body uses, because the destructor waits for the body.
class Thread {
  public:
    Thread() = default;
    Thread(std::string name, std::function<void()> body) {
        start(std::move(name), std::move(body));
    }
    Thread(const Thread&) = delete;
    Thread& operator=(const Thread&) = delete;
    ~Thread() { join(); }

    /// Does nothing if the thread has been started before.
    void start(std::string name, std::function<void()> body);
    bool is_started() const { return state_ != nullptr; }
    /// False if the body still runs after `patience`. Thread-safe once start() has returned.
    bool ends_within(Duration patience) const;
    void join();
    /// Lets the body outlive this object. It must own everything that it uses.
    void detach();

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace leasehold
