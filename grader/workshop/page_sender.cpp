// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/page_sender.hpp>

#include <grader/course/manifest.hpp>
#include <grader/course/syntax/pattern.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/os/os.hpp>

#include <fmt/format.h>

namespace grader::workshop {
namespace {

// The value "gzip;q=0" means that gzip is not accepted. Only the start of the header is searched,
// which limits the stack that the regular expression needs.
bool accepts_gzip(const HttpRequest& request) {
  static const Pattern accepted(R"(\bgzip\b(?! *; *q=0(?:\.0*)? *(?:,|$)))");
  return accepted.occurs_in(request.header("accept-encoding").substr(0, 200));
}

}  // namespace

HttpResponse PageSender::prepared(const HttpRequest& request, HttpResponse page) {
  if (page.status != 200) return page;
  // The ETag is weak ("W/"), because the compressed and the plain page share it.
  const std::string tag = fmt::format("W/\"{:x}\"", std::hash<std::string>()(page.body));
  if (page.caching == "no-store") page.caching = "no-cache";
  page.headers = "ETag: " + tag + "\r\nVary: Accept-Encoding, Accept-Language\r\n";
  if (has(request.header("if-none-match"), tag)) {
    page.status = 304;
    page.body.clear();
  } else if (accepts_gzip(request)) {
    if (const std::string& packed = gzipped(tag, page.body); !packed.empty()) {
      page.body = packed;
      page.headers += "Content-Encoding: gzip\r\n";
    }
  }
  return page;
}

const std::string& PageSender::gzipped(const std::string& tag, const std::string& body) {
  const auto [entry, is_new] = gzipped_.try_emplace(tag);
  if (!is_new) return entry->second;
  try {
    write_text(folder_ / "page", body);
    os::Command command;
    command.arguments = {"gzip", "-9", "-n", "-f", (folder_ / "page").string()};
    if (os::run_process(command).status == 0) entry->second = read_text(folder_ / "page.gz");
  } catch (const CourseError&) {  // if the disk is full, the page is sent uncompressed
    entry->second.clear();
  }
  return entry->second;
}

}  // namespace grader::workshop
