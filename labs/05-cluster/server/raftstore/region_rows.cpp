// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/raftstore/region_rows.hpp>

namespace patina::cluster {

std::vector<storage::Batch> pages_of(const storage::View& view, const KeyRange& keys,
                                     std::size_t bytes_max) {
  std::vector<storage::Batch> pages(1);
  std::size_t bytes = 0;
  for_each_row(view, keys,
               [&](storage::Family family, std::string_view key, std::string_view value) {
                 if (bytes > 0 && bytes + key.size() + value.size() > bytes_max) {
                   pages.emplace_back();
                   bytes = 0;
                 }
                 bytes += key.size() + value.size();
                 pages.back().put(family, std::string(key), std::string(value));
               });
  return pages;
}

storage::Batch clearing(const storage::View& view, const KeyRange& keys) {
  storage::Batch batch;
  for_each_row(view, keys, [&](storage::Family family, std::string_view key, std::string_view) {
    batch.erase(family, std::string(key));
  });
  return batch;
}

}  // namespace patina::cluster
