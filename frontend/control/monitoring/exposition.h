#pragma once
// A page in the text format that Prometheus reads. Only one metric at a time is in memory as
// values: thousands of subnets have a line each in several.

#include <prometheus/metric_family.h>

#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "base/histogram.h"
#include "control/monitoring/metric_rows.h"

namespace leasehold {

using Labels = std::vector<prometheus::ClientMetric::Label>;

/// Refers to the row of a metric. A name that metric_rows.h lacks does not compile.
class MetricName {
  public:
    consteval MetricName(const char* name) : row_(kMetricRows) {
        while (row_->name != name) ++row_;  // an error here means that the row is missing
    }
    /// For tests. `row` must outlive this object.
    explicit MetricName(const MetricRow& row) : row_(&row) {}

    const MetricRow& row() const { return *row_; }

  private:
    const MetricRow* row_;
};

class Exposition {
  public:
    /// What is added from now on is of this metric. One without values does not appear.
    /// Naming the current metric again continues it.
    void begin(MetricName name);
    void add(Labels labels, double value);
    /// `scale`: so many of the histogram's units are one of the metric's.
    void add(Labels labels, const Histogram& histogram, double scale);
    std::string text();

  private:
    void end();

    std::vector<prometheus::MetricFamily> metric_{1};  ///< one: the serializer takes a list
    std::ostringstream text_;
};

}  // namespace leasehold
