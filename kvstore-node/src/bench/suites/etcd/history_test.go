package robustness

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

// A client puts a, b and c, and gets no answer for b.
func TestCheckFindsPlantedViolations(t *testing.T) {
	history := model.NewAppendableHistory(identity.NewIDProvider())
	emptyAt := func(revision int64) *clientv3.GetResponse {
		return &clientv3.GetResponse{Header: &pb.ResponseHeader{Revision: revision}}
	}
	history.AppendRange("key", "", 0, 0, false, 1, 2, emptyAt(1), nil)
	history.AppendPut("key", "a", 3, 4, &clientv3.PutResponse{Header: &pb.ResponseHeader{Revision: 2}}, nil)
	history.AppendPut("key", "b", 5, 6, nil, context.DeadlineExceeded)
	history.AppendPut("key", "c", 7, 8, &clientv3.PutResponse{Header: &pb.ResponseHeader{Revision: 4}}, nil)
	checkWith := func(watches ...model.WatchOperation) error {
		return check(zap.NewNop(), validate.Config{}, []report.ClientReport{{KeyValue: history.Operations(), Watch: watches}})
	}
	complete := watchOf("a", "b", "c")

	require.NoError(t, checkWith(complete))
	require.ErrorContains(t, checkWith(), "linearization:")
	require.ErrorContains(t, checkWith(watchOf("a", "", "c")), "no watcher has received revision 3")
	require.ErrorContains(t, checkWith(watchOf("a", "x", "c")), "no request explains revision 3")
	require.ErrorContains(t, checkWith(complete, watchOf("a", "", "c")), "watch:")
	history.AppendRange("key", "", 2, 0, false, 9, 10, emptyAt(4), nil)
	require.ErrorContains(t, checkWith(complete), "serializable:")
	history.AppendRange("key", "", 0, 0, false, 11, 12, emptyAt(1), nil)
	require.ErrorContains(t, checkWith(complete), "linearization:")
}

// watchOf returns a watch that has received the values from revision 2 on, and has missed the empty ones.
func watchOf(values ...string) model.WatchOperation {
	response := model.WatchResponse{Time: 100}
	for i, value := range values {
		put := model.Event{Type: model.PutOperation, Key: "key", Value: model.ToValueOrHash(value)}
		if value != "" {
			event := model.PersistedEvent{Event: put, Revision: int64(i + 2), IsCreate: i == 0}
			response.Events = append(response.Events, model.WatchEvent{PersistedEvent: event})
		}
	}
	return model.WatchOperation{Request: model.WatchRequest{Key: "key"}, Responses: []model.WatchResponse{response}}
}
