// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Benchmarks three etcd nodes on loopback through clientv3, with the same workload as
// labs/05-cluster/bench: a new cluster with its data on disk, and 10,000 keys with values of 100
// bytes. Each client waits for an answer before it sends its next command, and commands go to the
// three nodes round-robin. etcd has neither pipelines nor an increment command, so those two
// benchmarks (rows) are missing.
//
// `PROGRAM --list` prints the names of the rows, one per line. `PROGRAM ROW` prints the CPU time
// per operation in nanoseconds, summed over all nodes and this client. Other counts follow, each as
// a name and a number.
package main

import (
	"context"
	"fmt"
	"math/rand"
	"os"
	"os/signal"
	"runtime"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	keyCount       = 10000
	keysInOneTxn   = 100
	warmUp         = 300 * time.Millisecond
	startLimit     = 20 * time.Second
	operationLimit = 10 * time.Second
)

var value = strings.Repeat("x", 100)

func keyOf(number int) string { return fmt.Sprint("key", number) }

type operation func(ctx context.Context, client *clientv3.Client, key int) error

func put(ctx context.Context, client *clientv3.Client, key int) error {
	_, err := client.Put(ctx, keyOf(key), value)
	return err
}

// The read is linearizable, which is etcd's default.
func get(ctx context.Context, client *clientv3.Client, key int) error {
	_, err := client.Get(ctx, keyOf(key))
	return err
}

func pair(ctx context.Context, client *clientv3.Client, key int) error {
	_, err := client.Txn(ctx).Then(clientv3.OpPut(keyOf(key), value),
		clientv3.OpPut(keyOf((key+keyCount/2)%keyCount), value)).Commit()
	return err
}

type row struct {
	name     string
	run      operation
	clients  int
	keys     int // only the first keyCount keys exist at the start
	measured time.Duration
}

func rows() (all []row) {
	for _, clients := range []int{1, 16, 64} {
		all = append(all, row{fmt.Sprint("put_", clients), put, clients, keyCount, time.Second},
			row{fmt.Sprint("get_", clients), get, clients, keyCount, time.Second},
			row{fmt.Sprint("pair_", clients), pair, clients, keyCount, time.Second})
	}
	return append(all, row{"set_million", put, 64, 1000000, 30 * time.Second})
}

func fill(ctx context.Context, client *clientv3.Client) error {
	for key := 0; key < keyCount; {
		var puts []clientv3.Op
		for ; len(puts) < keysInOneTxn; key++ {
			puts = append(puts, clientv3.OpPut(keyOf(key), value))
		}
		if _, err := client.Txn(ctx).Then(puts...).Commit(); err != nil {
			return err
		}
	}
	return nil
}

// The clients of one measurement, each a goroutine.
type load struct {
	isOver    int32
	all       sync.WaitGroup
	mutex     sync.Mutex // protects the fields below
	done      int
	failed    int // operations that got an error; they do not count as done
	latencies []time.Duration
}

func (l *load) note(latency time.Duration, err error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.latencies = append(l.latencies, latency)
	if err == nil {
		l.done++
	} else {
		l.failed++
	}
}

// Returns the results since the last call, except that `failed` counts from the start.
func (l *load) take() (done, failed int, latencies []time.Duration) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	done, failed, latencies = l.done, l.failed, l.latencies
	l.done, l.latencies = 0, nil
	return
}

func begin(ctx context.Context, client *clientv3.Client, r row) *load {
	l := &load{}
	for number := 0; number < r.clients; number++ {
		l.all.Add(1)
		go func(random *rand.Rand) {
			defer l.all.Done()
			for atomic.LoadInt32(&l.isOver) == 0 {
				limited, cancel := context.WithTimeout(ctx, operationLimit)
				sent := time.Now()
				err := r.run(limited, client, random.Intn(r.keys))
				cancel()
				l.note(time.Since(sent), err)
			}
		}(rand.New(rand.NewSource(int64(number) + 1)))
	}
	return l
}

func (l *load) end() {
	atomic.StoreInt32(&l.isOver, 1)
	l.all.Wait()
}

func (l *load) letRun(ctx context.Context, limit time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(limit):
		return nil
	}
}

func measure(ctx context.Context, r row) error {
	nodes, err := startCluster()
	defer nodes.end()
	if err != nil {
		return err
	}
	client, err := nodes.connect(ctx)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := fill(ctx, client); err != nil {
		return err
	}
	l := begin(ctx, client, r)
	defer l.end()
	if err := l.letRun(ctx, warmUp); err != nil {
		return err
	}
	l.take()
	start, cpuBefore := time.Now(), nodes.cpuTime()
	var thirds [3]int
	var failed int
	var latencies []time.Duration
	for i := range thirds {
		if err := l.letRun(ctx, r.measured/3); err != nil {
			return err
		}
		var more []time.Duration
		thirds[i], failed, more = l.take()
		latencies = append(latencies, more...)
	}
	done := float64(thirds[0] + thirds[1] + thirds[2])
	cpu, took := nodes.cpuTime()-cpuBefore, time.Since(start)
	if done == 0 {
		return fmt.Errorf("no operation came to its end")
	}
	fmt.Printf("%f\na_second %f\n", float64(cpu.Nanoseconds())/done, done/took.Seconds())
	sort.Slice(latencies, func(a, b int) bool { return latencies[a] < latencies[b] })
	fmt.Printf("p99_ms %f\nfailed %d\n", latencies[len(latencies)*99/100].Seconds()*1000, failed)
	if r.keys > keyCount && thirds[0] > 0 {
		fmt.Printf("level %f\n", float64(thirds[2])/float64(thirds[0]))
	}
	return nil
}

// Pdeathsig kills the nodes when the thread that started them exits, so main() must stay on the
// main thread.
func init() { runtime.LockOSThread() }

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	wanted := strings.Join(os.Args[1:], " ")
	for _, r := range rows() {
		if wanted == "--list" {
			fmt.Println(r.name)
		} else if wanted == r.name {
			if err := measure(ctx, r); err != nil {
				fmt.Fprintln(os.Stderr, err)
				os.Exit(1)
			}
		}
	}
}
