package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"
)

// firewallTimeout is a little above the 30 idle seconds after which etcd sends a TCP keepalive. Real firewalls wait for minutes.
const firewallTimeout = 40 * time.Second

const firewallRules = `add table inet firewall
add chain inet firewall input { type filter hook input priority 0; }
add rule inet firewall input ct state invalid drop`

// newFirewall returns a network that forgets a connection after a time without packets, and then drops its packets without a
// reset, as many NAT gateways and load balancers do. It uses the kernel, because a proxy cannot see TCP keepalives.
func newFirewall(timeout time.Duration) (*namespace, error) {
	n, err := newNamespace()
	if err != nil {
		return nil, err
	}
	if err := n.do(func() error { return configureFirewall(timeout) }); err != nil {
		n.close()
		return nil, fmt.Errorf("cannot set up a firewall, which needs ip, nft and connection tracking: %w", err)
	}
	return n, nil
}

// configureFirewall changes the network of its thread.
func configureFirewall(timeout time.Duration) error {
	for _, words := range [][]string{{"ip", "link", "set", "lo", "up"}, {"nft", firewallRules}} {
		if err := execute(context.Background(), "", words...); err != nil {
			return err
		}
	}
	set := func(name string, value int) error {
		return os.WriteFile("/proc/sys/net/netfilter/nf_conntrack_tcp_"+name, []byte(strconv.Itoa(value)), 0)
	}
	return errors.Join(
		set("timeout_established", int(timeout/time.Second)),
		set("loose", 0),      // only a handshake makes a connection known
		set("be_liberal", 1)) // no packet of a known connection is invalid
}
