// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

//! The workload for every channel, which matches labs/02-concurrency/bench/workload.hpp. Each
//! number below MESSAGES is sent once. Senders and receivers run on different processors, and the
//! receivers go on until the channel is disconnected. The sum of the received numbers is checked.
#![allow(dead_code)] // std's channel has one receiver, so its benchmark does not use ends()

use super::measure::{average, hide, measure, stay_on, wall_time};
use std::thread;

pub const CAPACITY: usize = 1024;
const MESSAGES: u64 = 1_000_000; // per pass
const PASSES: u32 = 3;

pub trait Send8: Send + 'static {
    fn send_one(&self, message: u64);
}
pub trait Receive8: Send + 'static {
    fn receive_one(&self) -> Option<u64>;
}

/// Sends `messages` numbers through the channel. Senders are pinned to the processors at even
/// positions of PATINA_PROCESSORS, and receivers to the processors at odd positions.
fn exchange<S: Send8, R: Receive8>(senders: Vec<S>, receivers: Vec<R>, messages: u64) {
    let share = messages / senders.len() as u64;
    let mut receiving = Vec::new();
    for (i, sender) in senders.into_iter().enumerate() {
        let first = i as u64 * share;
        thread::spawn(move || {
            stay_on(2 * i);
            for message in first..first + share {
                sender.send_one(message);
            }
        });
    }
    for (i, receiver) in receivers.into_iter().enumerate() {
        receiving.push(thread::spawn(move || {
            stay_on(2 * i + 1);
            let mut sum = 0;
            while let Some(message) = receiver.receive_one() {
                sum += message;
            }
            sum
        }));
    }
    let sum: u64 = receiving.into_iter().map(|thread| thread.join().unwrap()).sum();
    assert_eq!(sum, messages * (messages - 1) / 2, "messages were lost");
}

/// Returns the nanoseconds per message. `make` creates a channel's senders and receivers.
pub fn measure_channel<S: Send8, R: Receive8>(make: impl Fn() -> (Vec<S>, Vec<R>)) -> f64 {
    let (senders, receivers) = make();
    exchange(senders, receivers, MESSAGES / 10); // warms up
    average(PASSES, MESSAGES, || {
        wall_time(|| {
            let (senders, receivers) = make();
            exchange(senders, receivers, MESSAGES);
        })
    })
}

/// Measures the cost of the operations without contention: one thread sends and receives in turn.
pub fn measure_alone<S: Send8, R: Receive8>((sender, receiver): (S, R)) -> f64 {
    measure(1, || {
        sender.send_one(1);
        hide(receiver.receive_one().unwrap_or(0) as i64);
    })
}

/// Clones a channel's sender and receiver into `count` of each.
pub fn ends<S: Clone, R: Clone>(count: usize, (sender, receiver): (S, R)) -> (Vec<S>, Vec<R>) {
    (vec![sender; count], vec![receiver; count])
}
