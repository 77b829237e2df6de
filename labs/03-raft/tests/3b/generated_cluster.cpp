// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// 3b: random sequences of inputs to a cluster with large ids, terms and indexes.
#include <testkit/raft/cluster_model.hpp>

TEST_CASE("3b.69 Clusters of any size agree, with large ids, terms and indexes", "[3b.69]") {
  using M = testkit::raft::ClusterModel<'b'>;
  testkit::check_sequences<M>({&M::propose, &M::disturb, &M::time_out, &M::settle}, 1500,
                              testkit::Shrink::numbers);
}
