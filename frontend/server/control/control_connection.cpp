#include "server/control/control_connection.h"

#include <algorithm>
#include <boost/asio/post.hpp>

#include "server/control/control_socket.h"

namespace leasehold {

void RefusedCallers::had_wrong_password(const std::string& address,
                                        const ControlSocketConfig& socket) {
    tell(passwords_, address, socket, "sent a wrong user or password to");
}

void RefusedCallers::could_not_use_tls(const std::string& address,
                                       const ControlSocketConfig& socket, const std::string& why) {
    tell(handshakes_, address, socket, "could not connect by TLS (" + why + ") to");
}

void RefusedCallers::tell(RareLine& line, const std::string& address,
                          const ControlSocketConfig& socket, const std::string& what) const {
    const auto count = line.happened(monotonic_now());
    if (!count) return;
    const std::string more = *count > 1 ? " (the last of " + std::to_string(*count) + ")" : "";
    log_.warn(LogTopic::Server, "LEASEHOLD_CONTROL_REFUSED",
              address + " " + what + " " + text_of(socket) + more);
}

/// A connection's command on its way through other threads. It owns neither, so the queues of those
/// threads keep no request of a connection that has ended, and never destroy a connection.
class ControlConnection::Errand {
  public:
    explicit Errand(ControlConnection& from)
        : connection_(from.weak_from_this()),
          pending_(from.pending_),
          rest_(from.rest_),
          frontend_(from.terms_->frontend),
          loop_(from.timer_.get_executor()) {}

    /// On the thread for commands.
    void begin() const {
        guarded([&] {
            if (ask(nullptr)) return;
            boost::asio::post(loop_, [known = connection_] {
                if (const auto connection = known.lock()) connection->end_after(kStoreMax);
            });
            const bool taken = frontend_.use_store(
                [*this](StoreAccess& access) { guarded([&] { ask(&access); }); });
            if (taken) return;
            refuse("too many commands wait for the lease database: try again in a few seconds");
        });
    }

    /// On the thread of the store. An answer that has begun cannot be refused, so it is cut off.
    void read_piece(LeaseStore& leases) const {
        const auto rest = rest_.lock();
        if (rest == nullptr) return;
        const bool read = has_memory_for([&] {
            hand_over([piece = (*rest)(leases)](ControlConnection& connection) mutable {
                if (piece.empty()) connection.rest_ = nullptr;
                if (!connection.hold_answer(std::max(piece.size(), kPieceRoom)))
                    return connection.close();
                connection.tell_more(std::move(piece));
            });
        });
        if (!read) (void)has_memory_for([&] { hand_over(&ControlConnection::close); });
    }

  private:
    /// False: the command needs the store.
    bool ask(StoreAccess* access) const {
        const auto pending = pending_.lock();
        if (pending == nullptr) return true;
        // Moved out, so that this thread frees the parsed request unless it must wait for the
        // store.
        ControlRequest request = std::move(pending->request);
        auto result = pending->handler(request, frontend_, access);
        if (!result) {
            pending->request = std::move(request);
            return false;
        }
        std::shared_ptr<const Rest> rest;
        if (access != nullptr && access->rest)
            rest = std::make_shared<Rest>(std::move(access->rest));
        hand_over([answer = std::move(*result), rest](ControlConnection& connection) mutable {
            connection.rest_ = std::move(rest);
            connection.tell(std::move(answer));
        });
        return true;
    }

    void refuse(const char* why) const {
        hand_over([why](ControlConnection& connection) { connection.turn_away(why); });
    }

    /// Without memory even for the refusal, the connection ends when its time is up.
    void guarded(const std::function<void()>& work) const {
        if (!has_memory_for(work)) (void)has_memory_for([&] { refuse(kNoMemory); });
    }

    void hand_over(std::function<void(ControlConnection&)> result) const {
        boost::asio::post(loop_, [known = connection_, deliver = std::move(result)] {
            const auto connection = known.lock();
            if (connection == nullptr) return;
            connection->pending_ = nullptr;
            deliver(*connection);
        });
    }

    std::weak_ptr<ControlConnection> connection_;
    std::weak_ptr<Pending> pending_;
    std::weak_ptr<const Rest> rest_;
    ControlledFrontend& frontend_;
    boost::asio::steady_timer::executor_type loop_;
};

void ControlConnection::answer(RequestHandler handler, ControlRequest request) {
    answering_ = true;
    pending_ = std::make_shared<Pending>(Pending{handler, std::move(request)});
    // The timer keeps the connection alive meanwhile.
    end_after(kCommandMax);
    boost::asio::post(terms_->commands, [errand = Errand(*this)] { errand.begin(); });
}

void ControlConnection::fetch_more() {
    end_after(kStoreMax);
    const auto read = [errand = Errand(*this)](StoreAccess& access) {
        errand.read_piece(access.leases);
    };
    if (!terms_->frontend.use_store(read)) close();
}

}  // namespace leasehold
