// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/layered_engine.hpp>

namespace patina::storage {

class LayeredEngine::LayeredView final : public View {
 public:
  explicit LayeredView(const LayeredEngine& engine)
      : engine_(engine),
        at_(engine.writes_),
        layers_{engine.active_, engine.frozen_},
        below_(engine.below_view_) {
    engine_.seen_.push_back(at_);
  }
  ~LayeredView() override {
    std::vector<std::uint64_t>& seen = engine_.seen_;
    seen.erase(std::find(seen.rbegin(), seen.rend(), at_).base() - 1);
  }
  LayeredView(const LayeredView&) = delete;
  LayeredView& operator=(const LayeredView&) = delete;

  std::optional<std::string> get(Family family, std::string_view key) const override {
    if (below_->failure()) return std::nullopt;
    for (const auto& layer : layers_) {
      const Layer::Value* const found = layer ? layer->find(family, key, at_) : nullptr;
      if (found != nullptr) return *found;
    }
    return below_->get(family, key);
  }
  std::unique_ptr<Cursor> cursor(Family family) const override {
    std::vector<LayerCursor> layers;
    for (const auto& layer : layers_)
      if (layer && !layer->rows(family).empty()) layers.emplace_back(*layer, family, at_);
    if (layers.empty()) return below_->cursor(family);
    return std::make_unique<MergedCursor>(std::move(layers), below_->cursor(family), *below_);
  }
  std::optional<EngineError> failure() const override { return below_->failure(); }

 private:
  const LayeredEngine& engine_;
  const std::uint64_t at_;  // the last write that it shows
  const std::shared_ptr<const Layer> layers_[2];
  const std::shared_ptr<const View> below_;
};

std::unique_ptr<View> LayeredEngine::view() const {
  if (below_view_ == nullptr || below_view_->failure()) below_view_ = below_.view();
  return std::make_unique<LayeredView>(*this);
}

Result<void, EngineError> LayeredEngine::write(const Batch& batch, const Notes& notes) {
  active_->apply(batch, notes, ++writes_, seen_.empty() ? 0 : seen_.back());
  return {};
}

std::shared_ptr<const Layer> LayeredEngine::freeze() {
  PATINA_ASSERT(!is_flushing(), "freeze() needs the last layer to be flushed()");
  frozen_ = std::exchange(active_, std::make_shared<Layer>());
  below_view_ = nullptr;
  return frozen_;
}

void LayeredEngine::flushed() {
  PATINA_ASSERT(is_flushing(), "flushed() needs a layer from freeze()");
  frozen_ = nullptr;
  below_view_ = nullptr;
}

}  // namespace patina::storage
