#include "domain/clients/binding_variables.h"

#include <utility>

#include "domain/lease_context.h"

namespace leasehold {

BindingValues binding_values_of(const Request& request, AnyPacket reply) {
    BindingValues values;
    for (const BindingVariable& variable : request.config->binding_variables) {
        auto value =
            evaluate_text(variable.expression,
                          {variable.reads_answer ? reply : request.message(), request.arrival,
                           request.classes, &request.config->option_schema});
        if (!value) return {};
        values.emplace(variable.name, std::move(*value));
    }
    return values;
}

void store_binding_values(const BindingValues& values, const Facts& facts, Lease& next) {
    if (values.empty()) return;
    change_user_context(next, with_binding_values(next.user_context, values), facts);
}

}  // namespace leasehold
