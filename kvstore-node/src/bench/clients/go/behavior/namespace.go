package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"syscall"
)

// A namespace is a network of its own, which Linux gives to one thread. The sockets and processes that this thread creates
// belong to it. A nil namespace is the network of the host.
type namespace struct {
	tasks  chan func()
	closed chan struct{}
}

func newNamespace() (*namespace, error) {
	n := &namespace{tasks: make(chan func()), closed: make(chan struct{})}
	entered := make(chan error)
	go func() {
		runtime.LockOSThread() // for good, so that no other goroutine ever runs in the namespace
		err := syscall.Unshare(syscall.CLONE_NEWNET)
		for entered <- err; err == nil; {
			select {
			case task := <-n.tasks:
				task()
			case <-n.closed:
				return
			}
		}
	}()
	if err := <-entered; err != nil {
		return nil, fmt.Errorf("cannot create a network namespace, which needs root: %w", err)
	}
	return n, nil
}

// do runs one task at a time, so each must be short.
func (n *namespace) do(task func() error) error {
	if n == nil {
		return task()
	}
	result := make(chan error, 1)
	select {
	case n.tasks <- func() { result <- task() }:
		return <-result
	case <-n.closed:
		return errors.New("the network namespace is closed")
	}
}

// dial needs an IP address. For a name, the dialer could create its socket on another thread.
func (n *namespace) dial(ctx context.Context, dialer *net.Dialer, address string) (socket net.Conn, err error) {
	err = n.do(func() (err error) {
		socket, err = dialer.DialContext(ctx, "tcp", address)
		return err
	})
	return socket, err
}

func (n *namespace) close() {
	if n != nil {
		close(n.closed)
	}
}
