#include "admin/command/command.h"

#include <iostream>

#include "admin/command/advice.h"
#include "base/text.h"

namespace leasehold {

int refuse(std::ostream& error, const Error& reason) {
    const std::string_view advice = advice_for(reason.message);
    error << "ERROR/leasehold-admin: " << printable(reason.message) << (advice.empty() ? "" : ". ")
          << advice << "\n";
    return 1;
}

bool ask_yes(std::string_view question, std::ostream& out) {
    out << question << " (y/n) " << std::flush;
    std::string answer;
    std::getline(std::cin, answer);
    return answer == "y" || answer == "Y" || answer == "yes";
}

}  // namespace leasehold
