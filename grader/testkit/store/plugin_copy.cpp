// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Reloading the plugin at every restart would take half of a search's time. So the reload is
// skipped if it would change nothing: if the copy's writable memory is byte for byte as it was when
// loaded, and the copy has no state anywhere else.
#include "plugin_copy.hpp"

#include <testkit/attachment.hpp>
#include <testkit/stack.hpp>

#include <dlfcn.h>
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <map>
#include <span>
#include <stdexcept>
#include <utility>

namespace testkit::store {

namespace {

struct Segment {
  std::string_view memory;
  std::string as_loaded;
};

struct PluginCopy {
  std::string path;
  void* handle = nullptr;
  patina::store::PluginEntry entry{};
  std::vector<Segment> writable;
  bool has_state = false;  // once true, the copy is reloaded at every restart
};

// Returns true iff the segment seems to contain a pointer to the heap. A static constructor may
// have allocated memory, and its contents can change while the segment stays the same.
bool points_to_heap(const Segment& segment) {
  const auto page_bytes = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const auto begin = reinterpret_cast<std::uintptr_t>(segment.memory.data());
  std::uintptr_t word = 0;
  for (std::size_t at = -begin % sizeof word; at + sizeof word <= segment.memory.size();
       at += sizeof word) {
    std::memcpy(&word, &segment.memory[at], sizeof word);
    if (word < page_bytes) continue;
    const bool is_mapped =
        ::msync(reinterpret_cast<void*>(word - word % page_bytes), 1, MS_ASYNC) == 0 ||
        errno != ENOMEM;
    Dl_info library;
    if (is_mapped && ::dladdr(reinterpret_cast<void*>(word), &library) == 0) return true;
  }
  return false;
}

int note_segments(dl_phdr_info* library, std::size_t, void* wanted) {
  PluginCopy& copy = *static_cast<PluginCopy*>(wanted);
  if (copy.path != library->dlpi_name) return 0;
  for (const auto& header : std::span(library->dlpi_phdr, library->dlpi_phnum)) {
    if (header.p_type == PT_TLS) copy.has_state = true;
    if (header.p_type != PT_LOAD || (header.p_flags & PF_W) == 0) continue;
    const std::string_view memory(
        reinterpret_cast<const char*>(library->dlpi_addr + header.p_vaddr), header.p_memsz);
    copy.writable.push_back({memory, std::string(memory)});
  }
  return 1;
}

void load(PluginCopy& copy, int binding) {
  if (copy.handle != nullptr) ::dlclose(std::exchange(copy.handle, nullptr));
  PATINA_ASSERT(::dlopen(copy.path.c_str(), RTLD_LAZY | RTLD_NOLOAD) == nullptr,
                "nothing keeps a node's code loaded after a crash");
  copy.handle = ::dlopen(copy.path.c_str(), binding | RTLD_LOCAL);
  void* const entry =
      copy.handle == nullptr ? nullptr : ::dlsym(copy.handle, patina::store::plugin_entry_symbol);
  if (entry == nullptr) throw std::runtime_error(::dlerror());
  copy.entry = reinterpret_cast<decltype(&patina::store::plugin_entry)>(entry)();
}

void load_first(PluginCopy& copy, patina::store::NodeId node) {
  tell_plugin_frames();
  copy.path = attachment_path("plugin-" + std::to_string(node) + ".so");
  load(copy, RTLD_NOW);  // lazy binding would later write to the plugin's memory
  // Take no snapshot of the plugin's memory under AddressSanitizer, which forbids reading the gaps
  // between variables. Without a snapshot, the copy is reloaded at every restart.
  if (::dlsym(RTLD_DEFAULT, "__asan_init") == nullptr) ::dl_iterate_phdr(note_segments, &copy);
  if (copy.writable.empty() || std::ranges::any_of(copy.writable, points_to_heap))
    copy.has_state = true;
}

void reset(PluginCopy& copy) {
  *copy.entry.hooks = {};
  const auto has_changed = [](const Segment& one) { return one.memory != one.as_loaded; };
  copy.has_state = copy.has_state || std::ranges::any_of(copy.writable, has_changed);
  if (copy.has_state) load(copy, RTLD_LAZY);
}

}  // namespace

patina::store::PluginEntry fresh_plugin(patina::store::NodeId node) {
  static std::map<patina::store::NodeId, PluginCopy> copies;
  PluginCopy& copy = copies[node];
  if (copy.handle == nullptr) {
    load_first(copy, node);
  } else {
    reset(copy);
  }
  *copy.entry.hooks = patina::base::hooks;
  return copy.entry;
}

}  // namespace testkit::store
