// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/step.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/workshop/child.hpp>
#include <grader/workshop/wire.hpp>

#include <cstdio>
#include <cstdlib>

namespace grader::workshop {
namespace {

std::map<std::string, HttpResponse> files_of_stepper(const std::filesystem::path& root,
                                                     const StepOptions& options) {
  std::map<std::string, HttpResponse> files;
  for (const auto& folder : {root / options.game, root / "grader/workshop/shell"})
    for (const auto& file : files_under(folder))
      if (const std::string type = media_type_of(file); !type.empty())
        files["/" + file.filename().string()] = {200, read_text(file), type};
  files["/"] = files["/index.html"];
  const Pages shared(root);
  for (const char* const path : {"/base.css", "/dom.js"}) files[path] = shared.get(path, "");
  const Json setup = {{"native", true},
                      {"level", options.level},
                      {"script", options.script},
                      {"language", catalogue_language()}};
  files["/setup.json"] = {200, dump(setup)};
  return files;
}

std::string view_from_child(const StepOptions& options, std::string request) {
  std::ranges::replace(request, '\n', '\r');  // the child reads one line
  std::vector<std::string> command = {options.program};
  command.insert(command.end(), options.arguments.begin(), options.arguments.end());
  Child child(std::move(command));
  if (const std::optional<std::string> view = child.ask(request)) return *view;
  const Json failure = {{"t", "failure"}, {"text", child.fate()}};
  return dump({{"records", Json::array({failure})}});
}

}  // namespace

int serve_steps(const std::filesystem::path& root, const StepOptions& options) {
  const auto files = files_of_stepper(root, options);
  const auto handle = [&](const HttpRequest& request, const Respond& respond) {
    require_own_page(request);
    if (request.method == "POST" && request.path == "/view") {
      const std::string wanted = text_in(parse_object(request.body), "request");
      return respond({200, view_from_child(options, wanted)});
    }
    if (!files.contains(request.path)) throw Refusal(404, say("workshop.http-unknown"));
    respond(files.at(request.path));
  };
  // In the container the port is published from another interface.
  const char* const address = std::getenv("PATINA_LIVE_LISTEN");
  HttpServer server;
  const int port = server.listen(address != nullptr ? address : "127.0.0.1", options.port, handle);
  fmt::print("{}\n", say("workshop.live-opened", port));
  std::fflush(stdout);
  server.run();
  return 0;
}

}  // namespace grader::workshop
