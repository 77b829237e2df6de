// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <patina/storage/layered_engine.hpp>

namespace patina::storage {

// Wraps a View of the engine below. It caches the keys of that View's locks, so that most lookups
// of a missing lock need not read the engine.
class LayeredEngine::SharedView final : public View {
 public:
  explicit SharedView(std::unique_ptr<View> view) : view_(std::move(view)) {}

  std::optional<std::string> get(Family family, std::string_view key) const override {
    if (family == Family::lock && !may_have_lock(key)) return std::nullopt;
    return view_->get(family, key);
  }
  std::unique_ptr<Cursor> cursor(Family family) const override { return view_->cursor(family); }
  std::optional<EngineError> failure() const override { return view_->failure(); }

 private:
  static constexpr std::size_t listed_bytes_max = 256 << 10;

  bool may_have_lock(std::string_view key) const {
    if (!std::exchange(is_listed_, true)) list_locks();
    if (unlisted_from_ && key >= *unlisted_from_) return true;
    return std::binary_search(locks_.begin(), locks_.end(), key);
  }

  void list_locks() const {
    const std::unique_ptr<Cursor> cursor = view_->cursor(Family::lock);
    std::size_t bytes = 0;
    for (cursor->seek(""); cursor->is_valid() && bytes < listed_bytes_max; cursor->next())
      bytes += sizeof(std::string) + locks_.emplace_back(cursor->key()).size();
    if (cursor->is_valid()) unlisted_from_ = cursor->key();
  }

  const std::unique_ptr<View> view_;
  mutable bool is_listed_ = false;
  mutable std::vector<std::string> locks_;  // ascending
  mutable std::optional<std::string> unlisted_from_;
};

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
  const std::uint64_t at_;  // the number of the last write that this View shows
  const std::shared_ptr<const Layer> layers_[2];
  const std::shared_ptr<const View> below_;
};

void LayeredEngine::open_below() const {
  if (below_view_ == nullptr || below_view_->failure())
    below_view_ = std::make_shared<SharedView>(below_.view());
}

std::unique_ptr<View> LayeredEngine::view() const {
  open_below();
  return std::make_unique<LayeredView>(*this);
}

bool LayeredEngine::is_lock_absent_below(std::string_view key) const {
  const Layer::Value* const frozen = frozen_ ? frozen_->find(Family::lock, key, writes_) : nullptr;
  if (frozen != nullptr) return !frozen->has_value();
  open_below();
  return !below_view_->get(Family::lock, key) && !below_view_->failure();
}

Result<void, EngineError> LayeredEngine::write(const Batch& batch, const Notes& notes) {
  active_->apply(batch, notes, ++writes_, seen_.empty() ? 0 : seen_.back(),
                 [this](std::string_view key) { return is_lock_absent_below(key); });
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
