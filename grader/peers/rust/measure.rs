// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

//! Helpers that all Rust benchmarks share: clocks, measuring loops, and optimization barriers.
//!
//! Each benchmark program has several measurements (rows). `PROGRAM --list` prints their names, one
//! per line, and `PROGRAM ROW` prints the nanoseconds per operation. As in the C++ benchmarks,
//! single-threaded rows measure CPU time, and the others wall time. This module needs only Rust's
//! standard library.
#![allow(dead_code)] // no program uses all of these helpers

use std::arch::asm;
use std::time::{Duration, Instant};

const MEASURED_NS: i64 = 20_000_000;

#[repr(C)]
struct Timespec {
    seconds: i64,
    nanoseconds: i64,
}
extern "C" {
    fn clock_gettime(clock: i32, time: *mut Timespec) -> i32;
    fn sched_setaffinity(process: i32, size: usize, mask: *const u64) -> i32;
}
const PROCESS_CPU_TIME: i32 = 2;

fn cpu_ns() -> i64 {
    let mut now = Timespec { seconds: 0, nanoseconds: 0 };
    unsafe { clock_gettime(PROCESS_CPU_TIME, &mut now) };
    now.seconds * 1_000_000_000 + now.nanoseconds
}

/// Returns the CPU time per operation in nanoseconds. It calls `operation`, which performs
/// `per_call` operations, often enough for a reliable measurement.
pub fn measure(per_call: usize, mut operation: impl FnMut()) -> f64 {
    let mut calls = 1usize;
    loop {
        let start = cpu_ns();
        for _ in 0..calls {
            operation();
        }
        let took = cpu_ns() - start;
        if took >= MEASURED_NS {
            return took as f64 / (calls * per_call) as f64;
        }
        calls *= 2;
    }
}

/// Returns the mean nanoseconds per operation over `passes` calls of `pass`. Each call performs
/// `items` operations, and returns how long they took.
pub fn average(passes: u32, items: u64, mut pass: impl FnMut() -> Duration) -> f64 {
    let took: Duration = (0..passes).map(|_| pass()).sum();
    took.as_nanos() as f64 / (u64::from(passes) * items) as f64
}

pub fn wall_time(work: impl FnOnce()) -> Duration {
    let start = Instant::now();
    work();
    start.elapsed()
}

/// PATINA_PROCESSORS, such as "0,1", lists the processors that a benchmark may use. Adjacent
/// entries are on different cores.
fn processors() -> Vec<usize> {
    let list = std::env::var("PATINA_PROCESSORS").unwrap_or_default();
    list.split(',').filter_map(|number| number.parse().ok()).collect()
}

fn stay_on_these(numbers: &[usize]) {
    let mut mask = [0u64; 16];
    for number in numbers {
        mask[number / 64] |= 1 << (number % 64);
    }
    if !numbers.is_empty() {
        unsafe { sched_setaffinity(0, std::mem::size_of_val(&mask), mask.as_ptr()) };
    }
}

/// Pins this thread to the processor at position `place` of PATINA_PROCESSORS.
pub fn stay_on(place: usize) {
    let all = processors();
    if !all.is_empty() {
        stay_on_these(&[all[place % all.len()]]);
    }
}

/// Pins this thread, and the threads that it starts later, to the first two processors.
pub fn stay_on_two() {
    let all = processors();
    stay_on_these(&all[..all.len().min(2)]);
}

/// An optimization barrier, like DoNotOptimize in the C++ benchmarks: the compiler must assume that
/// the value, and anything reachable from it, is read and changed here. std's black_box (Rust 1.66)
/// is not used, because it forces even a number through memory.
#[inline(always)]
pub fn hide(mut value: i64) -> i64 {
    unsafe { asm!("/* {0} */", inout(reg) value, options(nostack, preserves_flags)) };
    value
}
#[inline(always)]
pub fn show<T>(value: &T) {
    unsafe { asm!("/* {0} */", in(reg) value as *const T, options(nostack, preserves_flags)) };
}
#[inline(always)]
pub fn clobber_memory() {
    unsafe { asm!("", options(nostack, preserves_flags)) };
}

/// Moves a value to the heap, and hides its address from the optimizer.
pub fn far_away<T>(value: T) -> &'static T {
    let mut address = Box::leak(Box::new(value)) as *const T;
    unsafe {
        asm!("/* {0} */", inout(reg) address, options(nostack, preserves_flags));
        &*address
    }
}

pub type Row = (&'static str, fn() -> f64);

/// The body of `main`: lists the rows, or measures the row that the command line names.
pub fn serve(rows: &[Row]) {
    let word = std::env::args().nth(1).unwrap_or_default();
    if word == "--list" {
        for (name, _) in rows {
            println!("{name}");
        }
        return;
    }
    match rows.iter().find(|(name, _)| *name == word) {
        Some((_, row)) => println!("{:.4}", row()),
        None => std::process::exit(2),
    }
}
