package main

import (
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// If links held nothing back, every server would pass. The clock is simulated, and links are released after 10 s.
func TestLinksHoldBytesBack(t *testing.T) {
	const size = 1_000_000
	for _, row := range []struct {
		kind         linkKind
		mbit         int
		out, in      time.Duration
		allDelivered bool
	}{
		{near, 8, 0, 0, true},
		{slow, 8, 1980 * time.Millisecond, 1980 * time.Millisecond, true},
		{slow, 1, 10 * time.Second, 10 * time.Second, true},
		{distant, 8, 150 * time.Millisecond, 0, true},
		{suspended, 8, 10 * time.Second, 10 * time.Second, true},
		{vanished, 8, 10 * time.Second, 10 * time.Second, false},
	} {
		for outward, want := range map[bool]time.Duration{true: row.out, false: row.in} {
			synctest.Test(t, func(t *testing.T) {
				n := newNetwork(load{link: row.kind, mbit: row.mbit, rttMillis: 150})
				n.started.Store(true)
				time.AfterFunc(10*time.Second, func() { close(n.released) })
				from, socket := net.Pipe()
				to := n.wrap(socket)
				defer to.Close()
				if outward {
					from, to = to, from
				}
				began := time.Now()
				go share(2, 1, func(int) error { return errorOf(from.Write(make([]byte, size))) })
				_, err := io.ReadFull(to, make([]byte, 2*size))
				if took := time.Since(began); took != want || (err == nil) != row.allDelivered {
					t.Errorf("%s, outward %t: got %v after %v, want %v", row.kind, outward, err, took, want)
				}
			})
		}
	}
}
