#pragma once
// Takes the header of one HTTP request through the checks of its origin, its caller and its route,
// and records a refusal, a log-in or a log-out. Belongs to the connection thread, and never blocks.

#include "control/http/routes.h"

namespace leasehold {

struct SocketContext;

class HttpAdmission {
  public:
    /// `head` and `context` must outlive this object. `peer` is the connection's other address.
    HttpAdmission(const RequestHead& head, const SocketContext& context, const std::string& peer,
                  std::string certificate);

    /// Returns false if the request must wait; then call it again soon.
    bool decide();
    /// If there is one, it is sent instead of running the route, and ends the connection.
    const std::optional<HttpAnswer>& answer() const { return answer_; }
    /// It waits, and may yet be admitted.
    bool is_open() const { return !is_decided_ && !(attempt_.verdict && attempt_.verdict->denial); }
    const Caller& caller() const { return verdict_.caller; }

  private:
    void record() const;

    const RequestHead& head_;
    const SocketContext& context_;
    AccessAttempt attempt_;
    AccessVerdict verdict_;
    std::optional<HttpAnswer> answer_;
    bool is_decided_ = false;
};

}  // namespace leasehold
