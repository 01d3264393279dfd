package robustness

import (
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/tests/v3/framework/e2e"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/failpoint"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap/zaptest"
)

// calm is how long the traffic runs before and after the fault.
const calm = 1500 * time.Millisecond

type load struct {
	name     string
	requests traffic.Traffic
	rate     traffic.KeyValue
}

func TestMain(m *testing.M) {
	e2e.InitFlags()
	m.Run()
}

func TestRobustness(t *testing.T) {
	for _, l := range []load{
		{"Puts", traffic.EtcdPut, traffic.KeyValueHigh},
		{"DeletesAndLeases", traffic.EtcdPutDeleteLease, traffic.KeyValueMedium},
		{"Kubernetes", traffic.Kubernetes, traffic.KeyValueHigh},
	} {
		t.Run(l.name+"/KillOnlyMember", func(t *testing.T) { run(t, 1, l, failpoint.KillFailpoint) })
		for _, fault := range faults {
			t.Run(l.name+"/"+fault.Name(), func(t *testing.T) { run(t, 3, l, fault) })
		}
	}
}

func run(t *testing.T, members int, l load, fault failpoint.Failpoint) {
	cluster, err := e2e.NewEtcdProcessCluster(t.Context(), t, e2e.WithClusterSize(members), e2e.WithIsPeerTLS(true),
		e2e.WithPeerProxy(true), e2e.WithSnapshotCount(100), e2e.WithWatchProcessNotifyInterval(100*time.Millisecond))
	require.NoError(t, err)
	defer cluster.ConcurrentStop()
	defer cluster.Kill()

	reports := record(t, cluster, l, fault)

	log, unique := zaptest.NewLogger(t), l.requests.ExpectUniqueRevision()
	assert.NoError(t, client.CheckEndOfTestHashKV(t.Context(), cluster))
	assert.NoError(t, check(log, validate.Config{ExpectRevisionUnique: unique}, reports))
	if t.Failed() {
		detail := &report.TrafficDetail{ExpectUniqueRevision: unique}
		evidence, err := report.NewTestReport(log, os.Getenv("RESULTS_DIR"), report.ServerDataPaths(cluster), detail)
		require.NoError(t, err)
		evidence.SetClientReports(reports)
		require.NoError(t, evidence.SaveEtcdData())
	}
}

// record returns what the clients of the load, and one watcher of all keys on each member, see around the fault.
func record(t *testing.T, cluster *e2e.EtcdProcessCluster, l load, fault failpoint.Failpoint) []report.ClientReport {
	ctx, log, start, ids := t.Context(), zaptest.NewLogger(t), time.Now(), identity.NewIDProvider()
	profile := traffic.Profile{KeyValue: &l.rate, Watch: &traffic.WatchDefault}
	// Some watcher must see each revision. When the only member restarts, a compaction could overtake all of them.
	if len(cluster.Procs) > 1 {
		profile.Compaction = &traffic.CompactionDefault
	}
	watchers := client.NewSet(ids, start)
	lastRevision, over := make(chan int64, 1), make(chan report.FailpointInjection, 1)
	var background sync.WaitGroup
	background.Go(func() {
		assert.NoError(t, client.CollectClusterWatchEvents(ctx, client.CollectClusterWatchEventsParam{
			Lg: log, Endpoints: cluster.EndpointsGRPC(), MaxRevisionChan: lastRevision, ClientSet: watchers,
		}))
	})
	background.Go(func() {
		defer close(over)
		time.Sleep(calm)
		if injected, err := failpoint.Inject(ctx, t, log, cluster, fault, start, ids); assert.NoError(t, err) {
			time.Sleep(calm)
			over <- injected.FailpointInjection
		}
	})
	requests := traffic.SimulateTraffic(ctx, t, log, cluster, profile, l.requests, over, client.NewSet(ids, start))
	lastRevision <- report.OperationsMaxRevision(requests)
	background.Wait()
	return slices.Concat(requests, watchers.Reports())
}
