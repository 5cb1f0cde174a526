#include "store/store_options.h"

#include "store/known_subscribers.h"

namespace leasehold {

StoreOptions store_options_of(const HistoryConfig& history, const std::string& frontend) {
    StoreOptions options;
    if (history.enabled) options.recorded_as = frontend;
    options.frontend = frontend;
    options.subscribers = std::make_shared<KnownSubscribers>();
    return options;
}

}  // namespace leasehold
