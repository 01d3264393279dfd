package main

import (
	"math/rand"
	"syscall"
	"time"
)

// A scenario's fault returns when it has healed. The member `sick` is the leader or a follower.
type scenario struct {
	name     string
	atLeader bool
	fault    func(sick, leader int)
}

var scenarios = []scenario{
	{"follower-cut", false, peerLinks(1, 0)},
	{"leader-cut", true, peerLinks(1, 0)},
	{"one-link-cut", false, func(sick, leader int) {
		impair(func(from, to int) (bool, time.Duration) { return from+to == sick+leader, 0 })
	}},
	{"follower-disk", false, hangDisk},
	{"leader-disk", true, hangDisk},
	{"follower-frozen", false, func(sick, _ int) { suspend(sick, *length) }},
	{"leader-frozen", true, func(sick, _ int) { suspend(sick, *length) }},
	{"leader-killed", true, func(sick, _ int) { stop(sick, syscall.SIGKILL); time.Sleep(*length); start(sick) }},
	{"rolling-restart", true, func(sick, _ int) {
		for i := range 3 {
			n := (sick+i-1)%3 + 1
			stop(n, syscall.SIGTERM)
			start(n)
			await(n)
			time.Sleep(3 * second)
		}
	}},
	{"leader-loss", true, peerLinks(0.2, 0)},
	{"leader-delay", true, peerLinks(0, 200*time.Millisecond)},
	{"follower-starved", false, func(sick, _ int) {
		for end := time.Now().Add(*length); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
			suspend(sick, 490*time.Millisecond)
		}
	}},
}

func peerLinks(loss float64, delay time.Duration) func(int, int) {
	return func(sick, _ int) {
		impair(func(from, to int) (bool, time.Duration) {
			if from != sick && to != sick {
				return false, 0
			}
			return rand.Float64() < loss, delay
		})
	}
}

func impair(l link) { network.Store(&l); time.Sleep(*length); network.Store(nil) }

func hangDisk(sick, _ int) {
	shell("fsfreeze -f disk%d", sick)
	time.Sleep(*length)
	shell("fsfreeze -u disk%d", sick)
}

func suspend(n int, d time.Duration) {
	members[n].Process.Signal(syscall.SIGSTOP)
	time.Sleep(d)
	members[n].Process.Signal(syscall.SIGCONT)
}
