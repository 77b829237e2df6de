// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/catalogue.hpp>
#include <grader/course/text.hpp>
#include <grader/engine/class/class_settings.hpp>

#include <nlohmann/json.hpp>

#include <cassert>

namespace grader {
namespace {

constexpr int settings_format = 2;

}  // namespace

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ClassSettings, assignment, names, written, platform, column, due,
                                   worksheet, worksheet_saved, roster, roster_saved, lines_told,
                                   lines_at_worksheet)

bool has_settings(const std::filesystem::path& folder) {
  std::error_code unreadable;
  return std::filesystem::exists(folder / settings_file, unreadable);
}

bool is_folder_of_other(const std::filesystem::path& folder, const Lab& lab) {
  const auto json = nlohmann::json::parse(read_text(folder / settings_file), nullptr, false);
  return json.contains("lab") && json.at("lab") != lab.id;
}

ClassSettings read_settings(const std::filesystem::path& folder, const Lab& lab) {
  if (!has_settings(folder)) return {};
  const std::string trouble = say("class.bad-record", (folder / settings_file).string());
  try {
    const auto stored = nlohmann::json::parse(read_text(folder / settings_file));
    const int format = stored.value("format", 0);
    if (format < 1 || format > settings_format || stored.value("lab", "") != lab.id)
      throw UsageError(trouble);
    nlohmann::json fields = ClassSettings();
    fields.update(stored);
    auto settings = fields.get<ClassSettings>();
    settings.is_of_older_release = format < settings_format;
    if (settings.is_of_older_release)
      for (const auto& [key, row] : stored.at("rows").items()) settings.names[key] = row.at("name");
    return settings;
  } catch (const nlohmann::json::exception&) {
    throw UsageError(trouble);
  }
}

void write_settings(const std::filesystem::path& folder, const Lab& lab,
                    const ClassSettings& settings) {
  assert(!settings.is_of_older_release);
  nlohmann::json json = settings;
  json.update({{"format", settings_format}, {"lab", lab.id}});
  write_synced(folder / settings_file,
               json.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

}  // namespace grader
