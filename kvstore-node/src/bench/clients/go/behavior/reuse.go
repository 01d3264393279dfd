package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	etcd "go.etcd.io/etcd/client/v3"
)

const rootUser = "root"

// try runs a scenario, and leaves the server ready for the next one unless the outcome has damage.
func (s *server) try(what scenario, patience time.Duration) (result outcome, err error) {
	t := trial{scenario: what, direct: s.grpc, patience: patience}
	if what.httpPort {
		t.direct = s.http
	}
	if what.needsLogins() {
		if err := s.administer("", enableLogins); err != nil {
			return result, fmt.Errorf("cannot enable logins: %w", err)
		}
		t.direct.user = rootUser
	}
	var proxy *process
	if t.front = t.direct; what.proxy {
		if t.front, proxy, err = s.startProxy(t.direct); err != nil {
			return result, err
		}
	}
	result.failure = t.run(s.process.alive)
	if proxy != nil {
		proxy.stop()
	}
	if err := s.reset(what); err != nil {
		result.damage = fmt.Errorf("afterwards: %w", cmp.Or(context.Cause(s.process.alive), err))
	}
	return result, nil
}

func (s *server) reset(after scenario) error {
	if after.needsLogins() {
		disable := func(ctx context.Context, client *etcd.Client) error { return errorOf(client.AuthDisable(ctx)) }
		if err := s.administer(rootUser, disable); err != nil {
			return err
		}
	}
	return s.administer("", func(ctx context.Context, client *etcd.Client) error {
		if err := eventually(ctx, func() error { return s.checkBudgets(ctx) }); err != nil {
			return err
		}
		return eventually(ctx, func() error { return deleteEverything(ctx, client) })
	})
}

func (s *server) administer(user string, task func(context.Context, *etcd.Client) error) error {
	ctx, cancel := context.WithTimeout(s.process.alive, recoveryLimit)
	defer cancel()
	client, err := endpoint{s.grpc.address, s.grpc.tls, user, s.inside}.connect(ctx)
	if err != nil {
		return err
	}
	return task(ctx, client)
}

// enableLogins replaces the user each time, so that the server remembers no login of an earlier scenario.
func enableLogins(ctx context.Context, client *etcd.Client) error {
	if _, err := client.UserDelete(ctx, rootUser); err != nil && !errors.Is(err, rpctypes.ErrUserNotFound) {
		return err
	}
	return cmp.Or(
		errorOf(client.UserAdd(ctx, rootUser, rootUser)),
		errorOf(client.UserGrantRole(ctx, rootUser, "root")),
		errorOf(client.AuthEnable(ctx)))
}

func deleteEverything(ctx context.Context, client *etcd.Client) error {
	granted, err := client.Leases(ctx)
	if err != nil {
		return err
	}
	for _, lease := range granted.Leases {
		if _, err := client.Revoke(ctx, lease.ID); err != nil {
			return err
		}
	}
	deleted, err := client.Delete(ctx, "", etcd.WithPrefix())
	if err != nil {
		return err
	}
	if _, err = client.Compact(ctx, deleted.Header.Revision, etcd.WithCompactPhysical()); errors.Is(err, rpctypes.ErrCompacted) {
		return nil
	}
	return err
}

func (s *server) checkBudgets(ctx context.Context) error {
	if s.isEtcd {
		return nil
	}
	metrics, err := s.grpc.fetch(ctx, "/metrics")
	if err != nil {
		return err
	}
	return expectFreeBudgets(string(metrics))
}

// expectFreeBudgets ignores connections, because the check needs some itself.
func expectFreeBudgets(metrics string) error {
	var budgets int
	var used []string
	for line := range strings.SplitSeq(metrics, "\n") {
		if !strings.HasPrefix(line, "paxoskv_budget_used{") || strings.Contains(line, `budget="connections"`) {
			continue
		}
		budgets++
		if value, err := strconv.ParseFloat(line[strings.LastIndex(line, " ")+1:], 64); err != nil || value != 0 {
			used = append(used, line)
		}
	}
	switch {
	case budgets == 0:
		return errors.New("the metrics show no budgets")
	case len(used) > 0:
		return fmt.Errorf("budgets are not free: %s", strings.Join(used, ", "))
	}
	return nil
}
