package main

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

type linkKind string

const (
	near      linkKind = "near"
	slow      linkKind = "slow"      // has a limited speed until it is released
	distant   linkKind = "distant"   // has a long round trip, to the end
	suspended linkKind = "suspended" // stops in the middle of its work until it is released, like a process after SIGSTOP
	vanished  linkKind = "vanished"  // stops likewise, and is then reset
)

var linkKinds = []linkKind{vanished, slow, near, distant, suspended}

func (k *linkKind) set(name string) error {
	if *k = linkKind(name); !slices.Contains(linkKinds, *k) {
		return fmt.Errorf("expected one of %v", linkKinds)
	}
	return nil
}

// A client is in the middle of its work after one of these numbers of bytes. It has then not yet opened its window
// for a large answer, or has sent a part of each of several large requests.
const (
	busyAfterReceiving = 512
	busyAfterSending   = 256 << 10
)

// A network imitates the links of the clients of one load.
type network struct {
	load
	started  atomic.Bool   // the clients are prepared, and may be stopped
	busy     chan struct{} // closed when the first client is in the middle of its work
	setBusy  func()
	released chan struct{}
}

func newNetwork(l load) *network {
	busy := make(chan struct{})
	return &network{load: l, busy: busy, setBusy: sync.OnceFunc(func() { close(busy) }), released: make(chan struct{})}
}

// dial turns off the TCP keepalives that Go sends by default. Most clients send none, and rely on those of the server.
func (n *network) dial(ctx context.Context, inside *namespace, address string) (net.Conn, error) {
	socket, err := inside.dial(ctx, &net.Dialer{KeepAlive: -1}, address)
	if err != nil {
		return nil, err
	}
	if n.link == vanished {
		err = socket.(*net.TCPConn).SetLinger(0)
	}
	return n.wrap(socket), err
}

func (n *network) wrap(socket net.Conn) net.Conn {
	l := &link{Conn: socket, network: n}
	l.open, l.setClosed = context.WithCancel(context.Background())
	l.in.busyAfter, l.out.busyAfter = busyAfterReceiving, busyAfterSending
	if n.link == distant {
		l.inFlight = make(chan packet, 4096)
		go l.deliver()
	}
	return l
}

// A link is a client's socket. It has one reader and one writer at a time.
type link struct {
	net.Conn
	network   *network
	in, out   direction
	stopped   atomic.Bool
	inFlight  chan packet
	open      context.Context
	setClosed func()
}

type direction struct {
	bytes, busyAfter int
	freeAt           time.Time
}

type packet struct {
	due   time.Time
	bytes []byte
}

func (l *link) Read(into []byte) (int, error) {
	n, err := l.Conn.Read(into)
	if !l.carry(&l.in, n) {
		return 0, net.ErrClosed
	}
	return n, err
}

func (l *link) Write(bytes []byte) (int, error) {
	if !l.carry(&l.out, len(bytes)) {
		return 0, net.ErrClosed
	}
	if l.inFlight == nil {
		return l.Conn.Write(bytes)
	}
	// The whole round trip is spent in this direction.
	select {
	case l.inFlight <- packet{time.Now().Add(time.Duration(l.network.rttMillis) * time.Millisecond), slices.Clone(bytes)}:
		return len(bytes), nil
	case <-l.open.Done():
		return 0, net.ErrClosed
	}
}

// carry waits as long as the link holds these bytes back, and tells whether they pass.
func (l *link) carry(d *direction, bytes int) bool {
	n := l.network
	if n.started.Load() {
		if d.bytes += bytes; d.bytes > d.busyAfter {
			l.stopped.Store(n.link == suspended || n.link == vanished)
			n.setBusy()
		}
	}
	switch {
	case l.stopped.Load():
		l.wait(nil)
		if n.link == vanished {
			_ = l.Close()
		}
	case n.link == slow:
		// A little credit makes up for timers that fire late.
		if earliest := time.Now().Add(-20 * time.Millisecond); d.freeAt.Before(earliest) {
			d.freeAt = earliest
		}
		d.freeAt = d.freeAt.Add(time.Duration(bytes*8) * time.Microsecond / time.Duration(n.mbit))
		l.wait(time.After(time.Until(d.freeAt)))
	}
	return l.open.Err() == nil
}

func (l *link) wait(until <-chan time.Time) {
	select {
	case <-until:
	case <-l.network.released:
	case <-l.open.Done():
	}
}

func (l *link) deliver() {
	for {
		select {
		case p := <-l.inFlight:
			time.Sleep(time.Until(p.due))
			_, _ = l.Conn.Write(p.bytes) // the reader reports a broken socket
		case <-l.open.Done():
			return
		}
	}
}

func (l *link) Close() error {
	l.setClosed()
	return l.Conn.Close()
}
