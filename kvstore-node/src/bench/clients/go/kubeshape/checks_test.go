package main

import (
	"context"
	"errors"
	"maps"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	etcd "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

func TestEventsAreComparedByRevision(t *testing.T) {
	event := func(revision int64, value string, previous int64) record {
		return record{change: newChange("key", []byte(value), previous), revision: revision}
	}
	first, failed, last := event(2, "a", 1), event(3, "b", 2), event(4, "c", 3)
	for name, test := range map[string]struct {
		events         []record
		missing, wrong float64
	}{
		"all":                       {[]record{first, failed, last}, 0, 0},
		"without the last":          {[]record{first, failed}, 1, 0},
		"without the failed write":  {[]record{first, last}, 1, 0},
		"one twice and one missing": {[]record{failed, last, last}, 1, 1},
		"in another order":          {[]record{failed, first, last}, 0, 1},
		"with another value":        {[]record{first, failed, event(4, "x", 3)}, 0, 1},
		"without a previous value":  {[]record{first, failed, event(4, "c", 0)}, 0, 1},
		"one that nobody wrote":     {[]record{first, failed, last, event(5, "x", 4)}, 0, 1},
	} {
		var h history
		h.begin(2)
		h.wrote(first.change, 2, time.Now(), nil)
		h.wrote(failed.change, 2, time.Now(), context.DeadlineExceeded)
		h.wrote(last.change, 4, time.Now(), nil)
		for member, events := range [][]record{{first, failed, last}, test.events} {
			for _, e := range events {
				h.saw(member, e.change, e.revision)
			}
		}
		result := figures{}
		h.verify(result)
		if want := (figures{"missing": test.missing, "wrong": test.wrong, "conflicts": 0}); !maps.Equal(result, want) {
			t.Errorf("%s: got %v, want %v", name, result, want)
		}
	}
}

// oneKey is a store with a single key.
type oneKey struct {
	pb.KVClient
	revision int64
	failure  error // the answer to a write that takes effect
}

func (s *oneKey) Txn(_ context.Context, r *pb.TxnRequest, _ ...grpc.CallOption) (*pb.TxnResponse, error) {
	if r.Compare[0].GetModRevision() == s.revision {
		s.revision++
		return &pb.TxnResponse{Succeeded: true, Header: &pb.ResponseHeader{Revision: s.revision}}, s.failure
	}
	current := &pb.ResponseOp_ResponseRange{ResponseRange: &pb.RangeResponse{Kvs: []*mvccpb.KeyValue{{ModRevision: s.revision}}}}
	return &pb.TxnResponse{Responses: []*pb.ResponseOp{{Response: current}}}, nil
}

func TestOnlyAFailedWriteExplainsAConflict(t *testing.T) {
	store := &oneKey{failure: errors.New("the answer was lost")}
	r := newResource("pods", 1, 10)
	r.clients = []*etcd.Client{{KV: etcd.NewKVFromKVClient(store, nil)}}
	expect := func(want error, conflicts int) {
		t.Helper()
		if err := r.write(0, time.Now()); !errors.Is(err, want) || r.history.conflicts != conflicts {
			t.Fatalf("got %v and %d conflicts, want %v and %d", err, r.history.conflicts, want, conflicts)
		}
	}
	expect(store.failure, 0)
	store.failure = nil
	expect(nil, 0)
	store.revision++
	expect(errConflict, 1)
	expect(nil, 1)
}
