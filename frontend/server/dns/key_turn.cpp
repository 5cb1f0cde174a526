#include "server/dns/key_turn.h"

#include <utility>

namespace leasehold {

KeyTurn::KeyTurn(std::shared_ptr<Queue> queue, const Waker& waker) : queue_(std::move(queue)) {
    const std::scoped_lock lock(queue_->mutex_);
    place_ = queue_->wakers_.insert(queue_->wakers_.end(), &waker);
}

KeyTurn::~KeyTurn() {
    const std::scoped_lock lock(queue_->mutex_);
    queue_->wakers_.erase(place_);
    if (!queue_->wakers_.empty()) queue_->wakers_.front()->wake();
}

bool KeyTurn::has_come() const {
    const std::scoped_lock lock(queue_->mutex_);
    return place_ == queue_->wakers_.begin();
}

}  // namespace leasehold
