// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/workshop/step.hpp>

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/course/translation.hpp>
#include <grader/workshop/child.hpp>

#include <cstdio>
#include <cstdlib>

namespace grader::workshop {

GameFiles files_of_game(const std::filesystem::path& root, const std::string& folder) {
  GameFiles files;
  for (const auto& source : {root / folder, root / "grader/workshop/shell"})
    for (const auto& file : files_under(source))
      if (!media_type_of(file).empty()) files[file.filename().string()] = read_text(file);
  files["base.css"] = read_text(root / "grader/report/pages/base.css");
  files["dom.js"] = read_text(root / "grader/workshop/pages/dom.js");
  return files;
}

int serve_game(GameFiles files, const GameOpening& opening,
               const std::function<std::string(const std::string& request)>& view) {
  files["setup.json"] = dump({{"native", true},
                              {"level", opening.level},
                              {"script", opening.script},
                              {"language", catalogue_language()}});
  const auto handle = [&](const HttpRequest& request, const Respond& respond) {
    require_own_page(request);
    if (request.method == "POST" && request.path == "/view" && view)
      return respond({200, view(text_in(parse_object(request.body), "request"))});
    const std::string name = request.path.size() <= 1 ? "index.html" : request.path.substr(1);
    if (!files.contains(name)) throw Refusal(404, say("workshop.http-unknown"));
    respond({200, files.at(name), media_type_of(name)});
  };
  // In a container, connections to the published port do not arrive on loopback. So
  // PATINA_LIVE_LISTEN names another address to listen on.
  const char* const address = std::getenv("PATINA_LIVE_LISTEN");
  HttpServer server;
  const int port = server.listen(address != nullptr ? address : "127.0.0.1", opening.port, handle);
  fmt::print("{}\n", say("workshop.live-opened", port));
  std::fflush(stdout);
  server.run();
  return 0;
}

Json failure_json(const std::string& text) {
  const Json failure = {{"t", "failure"}, {"text", text}};
  return {{"records", Json::array({failure})}};
}

int serve_steps(const std::filesystem::path& root, const StepOptions& options) {
  return serve_game(files_of_game(root, "grader/workshop/game"), options, [&](std::string request) {
    std::ranges::replace(request, '\n', '\r');  // the child reads one line
    Child child({options.program, "--pipe"});
    const std::optional<std::string> view = child.ask(request);
    return view ? *view : dump(failure_json(child.fate()));
  });
}

}  // namespace grader::workshop
