// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
	"unsafe"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const size = 3

// Three etcd nodes, each in its own process. end() kills them and deletes their data.
type cluster struct {
	folder    string
	endpoints []string
	processes []*os.Process
}

// Returns unused loopback addresses. All ports stay bound until the last one is chosen, so that no
// port is returned twice.
func freeAddresses(count int) (addresses []string, err error) {
	for len(addresses) < count {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer listener.Close()
		addresses = append(addresses, "http://"+listener.Addr().String())
	}
	return addresses, nil
}

// The nodes' data is stored next to this program and not in /tmp, because /tmp may be in memory,
// where a sync costs nothing.
func startCluster() (*cluster, error) {
	c := &cluster{}
	program, err := os.Executable()
	if err != nil {
		return c, err
	}
	if c.folder, err = os.MkdirTemp(filepath.Dir(program), "nodes-"); err != nil {
		return c, err
	}
	addresses, err := freeAddresses(2 * size)
	if err != nil {
		return c, err
	}
	c.endpoints = addresses[size:]
	var members []string
	for i, peer := range addresses[:size] {
		members = append(members, fmt.Sprintf("n%d=%s", i, peer))
	}
	for i := range c.endpoints {
		if err := c.start(i, addresses[i], strings.Join(members, ",")); err != nil {
			return c, err
		}
	}
	return c, nil
}

// Starts a node in its own process group, so that Ctrl-C reaches only this program, which then
// stops the nodes.
func (c *cluster) start(i int, peer, members string) error {
	name := fmt.Sprintf("n%d", i)
	node := exec.Command("etcd", "--name", name, "--data-dir", filepath.Join(c.folder, name),
		"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
		"--listen-client-urls", c.endpoints[i], "--advertise-client-urls", c.endpoints[i],
		"--initial-cluster", members, "--initial-cluster-state", "new",
		"--logger", "zap", "--log-level", "error")
	node.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := node.Start(); err != nil {
		return err
	}
	c.processes = append(c.processes, node.Process)
	return nil
}

func (c *cluster) end() {
	for _, process := range c.processes {
		process.Kill()
		process.Wait()
	}
	if c.folder != "" {
		os.RemoveAll(c.folder)
	}
}

// Waits until every node answers, and returns a client that uses the nodes round-robin.
func (c *cluster) connect(ctx context.Context) (*clientv3.Client, error) {
	limited, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	for _, endpoint := range c.endpoints {
		if err := waitFor(limited, endpoint); err != nil {
			return nil, err
		}
	}
	return newClient(c.endpoints)
}

// The client logs only errors, so that its warnings about nodes that are still starting do not get
// mixed with the results.
func newClient(endpoints []string) (*clientv3.Client, error) {
	log := zap.NewProductionConfig()
	log.Level = zap.NewAtomicLevelAt(zap.ErrorLevel)
	return clientv3.New(clientv3.Config{
		Endpoints: endpoints, DialTimeout: operationLimit, LogConfig: &log})
}

func waitFor(ctx context.Context, endpoint string) error {
	client, err := newClient([]string{endpoint})
	if err != nil {
		return err
	}
	defer client.Close()
	for {
		once, cancel := context.WithTimeout(ctx, time.Second)
		_, err := client.Get(once, "anything")
		cancel()
		if err == nil || ctx.Err() != nil {
			return err
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// Returns the CPU time that the nodes and this process have used so far.
func (c *cluster) cpuTime() time.Duration {
	sum := cpuTimeOf(os.Getpid())
	for _, process := range c.processes {
		sum += cpuTimeOf(process.Pid)
	}
	return sum
}

// Computes the id of a process's CPU clock from its process id, as clock_getcpuclockid(3) does.
func cpuTimeOf(process int) time.Duration {
	clock := ^process<<3 | 2
	var used syscall.Timespec
	syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(clock), uintptr(unsafe.Pointer(&used)), 0)
	return time.Duration(used.Nano())
}
