// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/engine/tools/doctor_remedies.hpp>

#include <unistd.h>

#include <fstream>

namespace grader {
namespace {

std::string as_root(const std::string& command) {
  return (::geteuid() == 0 ? "" : "sudo ") + command;
}

int kernel_setting(const char* file) {
  std::ifstream stream(file);
  int number = -1;
  stream >> number;
  return number;
}

// The command that installs and loads Ubuntu's AppArmor profile for bubblewrap. The profile lets
// /usr/bin/bwrap, and no other program, create namespaces, and it is loaded again at each boot. In
// Ubuntu 24.04 the profile is optional and has to be copied into place; later releases install it.
std::string apparmor_command() {
  const std::string profile = "/etc/apparmor.d/bwrap-userns-restrict";
  const std::string load = " && " + as_root("apparmor_parser -r " + profile);
  std::error_code absent;
  if (std::filesystem::exists(profile, absent)) return install_command({"bubblewrap"}) + load;
  return install_command({"bubblewrap", "apparmor-profiles"}) + " && " +
         as_root("cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict " + profile) + load;
}

}  // namespace

std::string remedy_for_unbuilt_sanitizer(const std::vector<Need>& needs) {
  std::vector<std::string> packages;
  for (const Need& need : needs)
    if (need.library.ends_with("san") && need.package != "-") packages.push_back(need.package);
  return install_command(packages);
}

std::string remedy_for_sanitizer_mapping() { return as_root("sysctl vm.mmap_rnd_bits=28"); }

std::string remedy_for_refused_namespace() {
  if (kernel_setting("/proc/sys/kernel/apparmor_restrict_unprivileged_userns") == 1)
    return apparmor_command();
  if (kernel_setting("/proc/sys/kernel/unprivileged_userns_clone") == 0)
    return as_root("sysctl kernel.unprivileged_userns_clone=1");
  if (kernel_setting("/proc/sys/user/max_user_namespaces") == 0)
    return as_root("sysctl user.max_user_namespaces=10000");
  return "";
}

}  // namespace grader
