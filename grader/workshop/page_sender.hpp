// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Saves bandwidth on a slow network: it compresses pages, and does not resend a page that the
// browser has cached.
//
// Interface:
//   PageSender sender(folder)        keeps its temporary files in `folder`
//   sender.prepared(request, page)   returns the page with an ETag, and gzipped if the browser
//                                    accepts that and gzip is installed. Returns status 304 if the
//                                    request names this ETag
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
