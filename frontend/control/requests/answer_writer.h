#pragma once
// Turns answers into text, a piece at a time. An answer with a LongList is read from the database
// while it is written, so its size is not bounded by memory. Used by one thread at a time.

#include <cstddef>
#include <deque>
#include <memory>
#include <string>

#include "control/caller.h"
#include "control/controlled_frontend.h"
#include "control/envelope.h"
#include "store/stores.h"

namespace leasehold {

class AnswerWriter {
  public:
    explicit AnswerWriter(Role role) : role_(role) {}

    void add_text(std::string text) { parts_.push_back({std::move(text), nullptr}); }
    void add(CommandAnswer answer);
    /// Returns the whole text, unless a list is slow or makes it longer than 8 MiB. It then returns
    /// the start, and sets `access->rest` for the remainder. `access` may be nullptr if there is no
    /// list.
    std::string finish(StoreAccess* access) &&;

  private:
    struct Part {
        std::string text;
        std::shared_ptr<LongList> list;  ///< in place of the text
    };

    /// Returns about `size` octets, or an empty string at the end.
    std::string next(const Stores* stores, std::size_t size);
    /// Returns true once the list and the rest of its answer are written.
    bool write_list(LongList& list, const Stores& stores, std::size_t size, std::string& out);

    Role role_;
    std::deque<Part> parts_;
    bool begun_ = false;     ///< the first list is open in the text
    std::size_t items_ = 0;  ///< its items that are already written
};

}  // namespace leasehold
