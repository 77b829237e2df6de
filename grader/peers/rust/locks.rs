// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

//! The workloads for locks, as in workload.hpp: one thread, or two threads on different processors,
//! repeat one operation.
use super::measure::{average, clobber_memory, far_away, measure, stay_on, wall_time};
use std::thread;

const OPERATIONS: u64 = 1_000_000; // per thread and pass
const PASSES: u32 = 5;

pub trait Add: Sync + 'static {
    /// Locks, adds one, unlocks.
    fn add_one(&self);
}

pub fn add_alone<A: Add>(mutex: A) -> f64 {
    let mutex = far_away(mutex);
    measure(1, || {
        mutex.add_one();
        clobber_memory();
    })
}

pub fn add_contended<A: Add>(mutex: A) -> f64 {
    let mutex = far_away(mutex);
    run_two(|| {
        mutex.add_one();
        clobber_memory();
    })
}

/// Two threads repeat `operation`. Returns the wall time in nanoseconds, divided by the total
/// number of operations.
pub fn run_two(operation: impl Fn() + Sync) -> f64 {
    average(PASSES, 2 * OPERATIONS, || {
        wall_time(|| {
            thread::scope(|scope| {
                for place in 0..2 {
                    let operation = &operation;
                    scope.spawn(move || {
                        stay_on(place);
                        for _ in 0..OPERATIONS {
                            operation();
                        }
                    });
                }
            })
        })
    })
}
