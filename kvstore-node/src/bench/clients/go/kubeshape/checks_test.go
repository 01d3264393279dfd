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
		h.begin(2, 1)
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
		if want := (figures{"missing": test.missing, "wrong": test.wrong, "conflicts": 0, "wrong_reads": 0}); !maps.Equal(result, want) {
			t.Errorf("%s: got %v, want %v", name, result, want)
		}
	}
}

func TestAnEventMustNotFollowItsProgress(t *testing.T) {
	for progress, wrong := range map[int64]float64{2: 0, 3: 1} {
		var h history
		h.begin(1, 1)
		c := newChange("key", []byte("a"), 1)
		h.wrote(c, 3, time.Now(), nil)
		h.progressed(0, progress)
		h.saw(0, c, 3)
		result := figures{}
		if h.verify(result); result["wrong"] != wrong {
			t.Errorf("progress %d: got %v, want %v wrong", progress, result, wrong)
		}
	}
}

func TestAListHasTheObjectsOfItsRevision(t *testing.T) {
	for _, test := range []struct {
		revision int64
		objects  int
		wrong    float64
	}{{4, 10, 0}, {5, 9, 0}, {5, 10, 1}, {6, 10, 0}, {6, 9, 1}} {
		var h history
		h.begin(1, 10)
		h.wrote(newChange("old", nil, 2), 5, time.Now(), nil)
		h.wrote(newChange("new", []byte("a"), 0), 6, time.Now(), nil)
		h.listed(test.revision, test.objects)
		result := figures{}
		if h.verify(result); result["wrong_reads"] != test.wrong {
			t.Errorf("%v: got %v", test, result)
		}
	}
}

// oneKey is a store with a single key.
type oneKey struct {
	pb.KVClient
	newest, revision int64 // of the store, and of the key
	lostAnswers      int   // to the next writes that take effect
}

func (s *oneKey) Txn(_ context.Context, r *pb.TxnRequest, _ ...grpc.CallOption) (*pb.TxnResponse, error) {
	if r.Compare[0].GetModRevision() != s.revision {
		current := &pb.ResponseOp_ResponseRange{ResponseRange: s.current()}
		return &pb.TxnResponse{Responses: []*pb.ResponseOp{{Response: current}}}, nil
	}
	s.newest++
	if s.revision = s.newest; r.Success[0].GetRequestDeleteRange() != nil {
		s.revision = 0
	}
	if s.lostAnswers--; s.lostAnswers >= 0 {
		return nil, errors.New("the answer was lost")
	}
	return &pb.TxnResponse{Succeeded: true, Header: &pb.ResponseHeader{Revision: s.newest}}, nil
}

func (s *oneKey) Range(context.Context, *pb.RangeRequest, ...grpc.CallOption) (*pb.RangeResponse, error) {
	return s.current(), nil
}

func (s *oneKey) current() *pb.RangeResponse {
	answer := &pb.RangeResponse{Header: &pb.ResponseHeader{Revision: s.newest}}
	if s.revision != 0 {
		answer.Kvs = []*mvccpb.KeyValue{{ModRevision: s.revision}}
	}
	return answer
}

func resourceIn(store *oneKey) *resource {
	r := newResource("pods", 1, 10, 10)
	r.client = &etcd.Client{KV: etcd.NewKVFromKVClient(store, nil)}
	return r
}

func TestOnlyAFailedWriteExplainsAConflict(t *testing.T) {
	store := &oneKey{lostAnswers: 1}
	r := resourceIn(store)
	expect := func(write func(int, time.Time) error, want error, errorsSoFar int64, conflicts int) {
		t.Helper()
		if err := write(0, time.Now()); !errors.Is(err, want) || r.errors.Load() != errorsSoFar || r.history.conflicts != conflicts {
			t.Fatalf("got %v, %d errors and %d conflicts", err, r.errors.Load(), r.history.conflicts)
		}
	}
	expect(r.update, nil, 1, 0)
	store.lostAnswers = 1
	expect(r.recreate, nil, 2, 0)
	store.newest++
	store.revision = store.newest
	expect(r.update, errConflict, 3, 1)
	expect(r.update, nil, 3, 1)
}

func TestAReadMustSeeTheLastWrite(t *testing.T) {
	store := &oneKey{newest: 5}
	r := resourceIn(store)
	if err := errors.Join(r.update(0, time.Now()), r.get(0, time.Now())); err != nil || r.history.stale != 0 {
		t.Fatalf("got %v and %d stale reads", err, r.history.stale)
	}
	store.revision--
	if err := r.get(0, time.Now()); err != nil || r.history.stale != 1 {
		t.Fatalf("got %v and %d stale reads, want one", err, r.history.stale)
	}
}
