// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <grader/course/text.hpp>
#include <grader/engine/judge/misconceptions.hpp>
#include <grader/engine/prove/matrix.hpp>

#include <nlohmann/json.hpp>

#include <map>

namespace grader {
namespace fs = std::filesystem;
using Json = nlohmann::json;
namespace {

std::string matrix_text(const Json& mutants) {
  std::string text = "{\n  \"format\": 1,\n  \"mutants\": {\n";
  std::size_t left = mutants.size();
  for (const auto& [id, row] : mutants.items())
    text += "    \"" + id + "\": " + row.dump() + (--left == 0 ? "\n" : ",\n");
  return text + "  }\n}\n";
}

}  // namespace

void write_matrix(const Course& course, const ProveResult& result) {
  std::map<fs::path, Json> matrices;
  for (const MutantProof& proof : result.mutants) {
    const fs::path file = matrix_file(course, course.lab_of(*course.task(proof.mutant.task)));
    if (!matrices.contains(file)) matrices[file] = read_matrix(file);
    Json row;
    for (const auto& [sanitize, failed] : proof.row) row[std::string(to_string(sanitize))] = failed;
    row["signs"] = proof.signs;
    matrices[file][proof.mutant.id] = row;
  }
  for (const auto& [file, mutants] : matrices) write_text(file, matrix_text(mutants));
}

}  // namespace grader
