#include "store/store_options.h"

namespace leasehold {

StoreOptions store_options_of(const HistoryConfig& history, const std::string& frontend) {
    StoreOptions options;
    if (history.enabled) options.recorded_as = frontend;
    return options;
}

}  // namespace leasehold
