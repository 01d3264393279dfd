package main

import (
	"errors"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

const shortTimeout = 3 * time.Second

// connectBehindFirewall returns both ends of the connection of a load.
func connectBehindFirewall(t *testing.T, keepalive net.KeepAliveConfig) (client *link, server net.Conn) {
	t.Helper()
	inside, err := newFirewall(shortTimeout)
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(inside.close)
	var listener net.Listener
	if err := inside.do(func() (err error) {
		listener, err = (&net.ListenConfig{KeepAlive: -1, KeepAliveConfig: keepalive}).Listen(t.Context(), "tcp", "127.0.0.1:0")
		return err
	}); err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	socket, err := newNetwork(load{link: near}).dial(t.Context(), inside, listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = socket.Close() })
	if server, err = listener.Accept(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	return socket.(*link), server
}

func sendByte(from, to net.Conn, patience time.Duration) error {
	return errors.Join(errorOf(from.Write([]byte{1})), to.SetReadDeadline(time.Now().Add(patience)), errorOf(to.Read(make([]byte, 1))))
}

// If the firewall forgot nothing, every server would pass. The clock is the kernel's, so the silence takes real time.
func TestTheFirewallForgetsASilentConnection(t *testing.T) {
	t.Parallel()
	client, server := connectBehindFirewall(t, net.KeepAliveConfig{})
	time.Sleep(2 * shortTimeout)
	if err := sendByte(server, client, time.Second); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("got %v, want neither the byte nor a reset", err)
	}
}

func TestKeepalivesOfTheServerPassTheFirewall(t *testing.T) {
	t.Parallel()
	client, server := connectBehindFirewall(t, net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second})
	time.Sleep(2 * shortTimeout)
	if err := sendByte(server, client, time.Minute); err != nil {
		t.Error(err)
	}
}

// Go's default keepalives come too late for the short timeout of these tests, but would hide a silent server in a scenario.
func TestALoadSendsNoKeepalives(t *testing.T) {
	client, _ := connectBehindFirewall(t, net.KeepAliveConfig{})
	raw, err := client.Conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	if err := raw.Control(func(socket uintptr) {
		if on, err := syscall.GetsockoptInt(int(socket), syscall.SOL_SOCKET, syscall.SO_KEEPALIVE); on != 0 || err != nil {
			t.Errorf("SO_KEEPALIVE is %d (%v)", on, err)
		}
	}); err != nil {
		t.Fatal(err)
	}
}
