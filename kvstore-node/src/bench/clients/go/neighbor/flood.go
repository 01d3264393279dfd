package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"log"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

const (
	smallValue       = 256
	listedKeys       = 5000
	putsOfTxn        = 100
	txnValue         = 16
	watchers         = 1000
	distinctRequests = 256
)

// encoded sends prepared bytes and ignores responses, so that a flood leaves the processors to the servers.
type encoded struct{}

func (encoded) Name() string                         { return "proto" }
func (encoded) Unmarshal(mem.BufferSlice, any) error { return nil }
func (encoded) Marshal(request any) (mem.BufferSlice, error) {
	return mem.BufferSlice{mem.SliceBuffer(request.([]byte))}, nil
}

func randomBytes(size int) []byte {
	bytes := make([]byte, size)
	must(rand.Read(bytes))
	return bytes
}

func connect() *grpc.ClientConn {
	return must(grpc.NewClient(*endpoint, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1<<30))))
}

func put(folder string, number, size int) *pb.PutRequest {
	return &pb.PutRequest{Key: fmt.Appendf(nil, "/noisy/%s/%05d", folder, number), Value: randomBytes(size)}
}

func txn(folder string, number, size int) *pb.TxnRequest {
	request := new(pb.TxnRequest)
	for index := range putsOfTxn {
		operation := &pb.RequestOp_RequestPut{RequestPut: put(folder, number*putsOfTxn+index, size)}
		request.Success = append(request.Success, &pb.RequestOp{Request: operation})
	}
	return request
}

// prepare writes the keys that the floods of lists and of gets read.
func prepare() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	kv := pb.NewKVClient(connect())
	for number := range listedKeys / putsOfTxn {
		must(kv.Txn(ctx, txn("lists", number, smallValue)))
	}
}

func request(number int) (method string, message proto.Message) {
	switch *role {
	case "small", "watches":
		return "Put", put(*role, number, smallValue)
	case "large":
		return "Put", put(*role, number, *largeValue)
	case "txns":
		return "Txn", txn(*role, number, txnValue)
	case "gets":
		return "Range", &pb.RangeRequest{Key: []byte("/noisy/lists/00000")}
	case "lists":
		return "Range", &pb.RangeRequest{Key: []byte("/noisy/lists/"), RangeEnd: []byte("/noisy/lists0")}
	}
	log.Fatalf("unknown role %q", *role)
	return
}

// watch creates a connection's share of the watchers, and returns when they exist.
func watch(r *result, connection *grpc.ClientConn) {
	stream := must(pb.NewWatchClient(connection).Watch(context.Background()))
	create := &pb.WatchCreateRequest{Key: []byte("/noisy/watches/"), RangeEnd: []byte("/noisy/watches0")}
	go func() {
		for range watchers / *connections {
			// Recv reports the error of a stream.
			_ = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
		}
	}()
	late := time.AfterFunc(time.Minute, func() { log.Fatal("the watchers were not created within a minute") })
	defer late.Stop()
	for range watchers / *connections {
		if response := must(stream.Recv()); response.Canceled {
			log.Fatalf("a watcher was not created: %s", response.CancelReason)
		}
	}
	go countEvents(r, stream)
}

func countEvents(r *result, stream pb.Watch_WatchClient) {
	for {
		response, err := stream.Recv()
		if err != nil {
			r.fail(err)
			return
		}
		if response.Canceled {
			r.fail(status.Error(codes.Canceled, response.CancelReason))
		}
		r.add(&r.Useful, len(response.Events))
	}
}

// A sender sends one request of a flood, and waits for the response.
type sender func(ctx context.Context, number int) error

func grpcRequests(r *result) sender {
	var links []*grpc.ClientConn
	for index := range *connections {
		links = append(links, connect())
		if *role == "watches" {
			watch(r, links[index])
		}
	}
	var path string
	var requests [][]byte
	for number := range distinctRequests {
		method, message := request(number)
		path, requests = "/etcdserverpb.KV/"+method, append(requests, must(proto.Marshal(message)))
	}
	return func(ctx context.Context, number int) error {
		return links[number%len(links)].Invoke(ctx, path, requests[number%len(requests)], nil, grpc.ForceCodecV2(encoded{}))
	}
}

// flood never backs off. Useful are the requests that succeed within their deadline, or the events of watchers.
func flood(r *result, invoke sender) {
	send := func(number int, _ time.Time) {
		ctx, cancel := context.WithTimeout(context.Background(), *timeout)
		defer cancel()
		r.add(&r.Offered, 1)
		if err := invoke(ctx, number); err != nil {
			r.fail(err)
		} else if *role != "watches" {
			r.add(&r.Useful, 1)
		}
	}
	if *rate > 0 {
		r.atRate(send)
		return
	}
	for first := range *parallel {
		go func() {
			for number := first; ; number += *parallel {
				send(number, time.Now())
			}
		}()
	}
	time.Sleep(time.Until(r.until))
}
