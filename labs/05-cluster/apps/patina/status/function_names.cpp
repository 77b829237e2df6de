// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include "function_names.hpp"

#include <patina/seeing/profile.hpp>
#include <patina/storage/posix.hpp>

#include <cstdlib>
#include <cstring>
#include <iterator>
#include <memory>
#include <string_view>

#include <cxxabi.h>
#include <dlfcn.h>
#include <elf.h>
#include <fcntl.h>
#include <link.h>
#include <sys/mman.h>
#include <sys/stat.h>

namespace patina::app {
namespace {

std::string readable(const char* name) {
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> whole(
      abi::__cxa_demangle(name, nullptr, nullptr, &status), &std::free);
  return seeing::short_name(status == 0 ? whole.get() : name);
}

int take_base(dl_phdr_info* info, std::size_t, void* base) {
  *static_cast<std::uintptr_t*>(base) = info->dlpi_addr;
  return 1;  // the program comes first, before its libraries
}

// Of a library: the function if it is one that programs may call, otherwise the file.
std::string name_in_library(std::uintptr_t address) {
  Dl_info info{};
  if (::dladdr(reinterpret_cast<const void*>(address), &info) == 0) return "unknown";
  if (info.dli_sname != nullptr) return readable(info.dli_sname);
  const std::string_view path = info.dli_fname == nullptr ? "unknown" : info.dli_fname;
  return "in " + std::string(path.substr(path.rfind('/') + 1));
}

}  // namespace

FunctionNames::FunctionNames() {
  ::dl_iterate_phdr(take_base, &base_);
  const storage::detail::Descriptor program(::open("/proc/self/exe", O_RDONLY | O_CLOEXEC));
  struct stat about {};
  if (program.get() < 0 || ::fstat(program.get(), &about) != 0) return;
  size_ = static_cast<std::size_t>(about.st_size);
  void* const mapped = ::mmap(nullptr, size_, PROT_READ, MAP_PRIVATE, program.get(), 0);
  if (mapped == MAP_FAILED) return;
  file_ = static_cast<const char*>(mapped);
  read_symbols();
}

FunctionNames::~FunctionNames() {
  if (file_ != nullptr) ::munmap(const_cast<char*>(file_), size_);
}

// The loader has accepted this file: its tables lie where they say.
void FunctionNames::read_symbols() {
  const auto& head = *reinterpret_cast<const ElfW(Ehdr)*>(file_);
  if (head.e_shoff == 0 || head.e_shoff + head.e_shnum * sizeof(ElfW(Shdr)) > size_) return;
  const auto* const sections = reinterpret_cast<const ElfW(Shdr)*>(file_ + head.e_shoff);
  for (std::size_t i = 0; i < head.e_shnum; ++i) {
    if (sections[i].sh_type != SHT_SYMTAB) continue;
    const char* const names = file_ + sections[sections[i].sh_link].sh_offset;
    const auto* const symbols = reinterpret_cast<const ElfW(Sym)*>(file_ + sections[i].sh_offset);
    for (std::size_t k = 0; k < sections[i].sh_size / sizeof(ElfW(Sym)); ++k) {
      const ElfW(Sym)& symbol = symbols[k];
      const bool is_function = (symbol.st_info & 0xf) == STT_FUNC && symbol.st_size > 0;
      if (!is_function || symbol.st_shndx == SHN_UNDEF) continue;
      const std::uintptr_t begin = base_ + symbol.st_value;
      functions_.emplace(begin, Function{begin + symbol.st_size, names + symbol.st_name});
    }
  }
}

std::string FunctionNames::at(std::uintptr_t address) {
  const auto after = functions_.upper_bound(address);
  if (after == functions_.begin() || address >= std::prev(after)->second.end)
    return name_in_library(address);
  const auto& [begin, function] = *std::prev(after);
  std::string& name = known_[begin];
  if (name.empty()) name = readable(function.name);
  return name;
}

}  // namespace patina::app
