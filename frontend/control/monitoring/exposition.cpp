#include "control/monitoring/exposition.h"

#include <prometheus/text_serializer.h>

#include <limits>
#include <utility>

namespace leasehold {

void Exposition::begin(MetricName name) {
    const MetricRow& row = name.row();
    if (metric_[0].name == row.name) return;
    end();
    metric_[0].name = row.name;
    metric_[0].help = row.help;
    metric_[0].type = row.type;
}

void Exposition::add(Labels labels, double value) {
    prometheus::ClientMetric& sample = metric_[0].metric.emplace_back();
    sample.label = std::move(labels);
    // The type of the metric tells which of them is written.
    sample.counter.value = sample.gauge.value = sample.untyped.value = value;
}

void Exposition::add(Labels labels, const Histogram& histogram, double scale) {
    prometheus::ClientMetric& sample = metric_[0].metric.emplace_back();
    sample.label = std::move(labels);
    std::uint64_t count = 0;
    for (std::size_t i = 0; i <= histogram.bounds().size(); ++i) {
        count += histogram.count(i);
        const bool last = i == histogram.bounds().size();
        sample.histogram.bucket.push_back(
            {count, last ? std::numeric_limits<double>::infinity()
                         : static_cast<double>(histogram.bounds()[i]) / scale});
    }
    sample.histogram.sample_count = count;
    sample.histogram.sample_sum = static_cast<double>(histogram.sum()) / scale;
}

void Exposition::end() {
    if (!metric_[0].metric.empty()) prometheus::TextSerializer().Serialize(text_, metric_);
    metric_[0].metric.clear();
}

std::string Exposition::text() {
    end();
    return std::move(text_).str();
}

}  // namespace leasehold
