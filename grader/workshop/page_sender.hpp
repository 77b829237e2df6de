// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Saves bytes on a slow network: a page is sent compressed, and not again to a browser that has it.
//
// Interface:
//   PageSender sender(folder)       it keeps its temporary files there
//   sender.prepared(request, page)  with an ETag, and gzipped if the browser accepts that and gzip
//                                   is installed; or 304, if the browser has named this ETag
//
// Each content is compressed once, when it is first asked for.
// Thread rule: one thread.
#pragma once

#include <grader/workshop/http.hpp>

#include <filesystem>
#include <utility>

namespace grader::workshop {

class PageSender {
 public:
  explicit PageSender(std::filesystem::path folder) : folder_(std::move(folder)) {}

  HttpResponse prepared(const HttpRequest& request, HttpResponse page);

 private:
  const std::string& gzipped(const std::string& tag, const std::string& body);

  std::filesystem::path folder_;
  std::map<std::string, std::string> gzipped_;  // by ETag; empty where gzip has failed
};

}  // namespace grader::workshop
