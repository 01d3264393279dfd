package robustness

import (
	"context"
	"errors"
	"testing"
	"time"

	"go.etcd.io/etcd/tests/v3/framework/e2e"
	"go.etcd.io/etcd/tests/v3/robustness/failpoint"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
)

// The faults of etcd's tests that need no code in the server, which hit a random member, and two that hit the leader.
var faults = []failpoint.Failpoint{
	failpoint.KillFailpoint,
	failpoint.MemberReplace,
	failpoint.BlackholePeerNetwork,
	failpoint.DelayPeerNetwork,
	failpoint.DropPeerNetwork,
	leaderFault{"KillLeader", kill},
	leaderFault{"PauseLeader", pause},
}

// outage is long enough for an election, and for writes under the new leader.
const outage = 3 * time.Second

func kill(ctx context.Context, member e2e.EtcdProcess) error {
	if err := errors.Join(member.Kill(), member.Wait(ctx)); err != nil {
		return err
	}
	time.Sleep(outage)
	return member.Start(ctx)
}

func pause(_ context.Context, member e2e.EtcdProcess) error {
	if err := member.Pause(); err != nil {
		return err
	}
	time.Sleep(outage)
	return member.Resume()
}

type leaderFault struct {
	name   string
	inject func(context.Context, e2e.EtcdProcess) error
}

func (f leaderFault) Name() string { return f.name }

func (leaderFault) Available(e2e.EtcdProcessClusterConfig, e2e.EtcdProcess, traffic.Profile) bool {
	return true
}

func (f leaderFault) Inject(ctx context.Context, t *testing.T, _ *zap.Logger, cluster *e2e.EtcdProcessCluster,
	_ time.Time, _ identity.Provider) ([]report.ClientReport, error) {
	return nil, f.inject(ctx, cluster.Procs[cluster.WaitLeader(t)])
}
