package main

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

// An httpFailure is counted under its text.
type httpFailure string

func (f httpFailure) Error() string { return string(f) }

// httpClient opens a connection whenever all others wait for a response, as most clients of HTTP/1.1 do.
func httpClient(keepAlive bool) *http.Client {
	return &http.Client{Transport: &http.Transport{
		DialContext:         (&net.Dialer{Timeout: *timeout, KeepAlive: -1}).DialContext,
		DisableKeepAlives:   !keepAlive,
		MaxIdleConnsPerHost: 1 << 16,
		WriteBufferSize:     16 << 10,
	}}
}

func exchange(ctx context.Context, client *http.Client, method, path string, body []byte) error {
	response, err := client.Do(must(http.NewRequestWithContext(ctx, method, "http://"+*endpoint+path, bytes.NewReader(body))))
	if err == nil {
		defer response.Body.Close()
		_, err = io.Copy(io.Discard, response.Body)
	}
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return httpFailure("DeadlineExceeded")
	case err != nil:
		return httpFailure("ConnectionFailed")
	case response.StatusCode != http.StatusOK:
		return httpFailure(fmt.Sprint("HTTP ", response.StatusCode))
	}
	return nil
}

// httpTxns sends the transactions of the flood "txns" to the REST API of PaxosKV, or to etcd's JSON gateway.
func httpTxns() sender {
	type object = map[string]any
	var bodies [][]byte
	for number := range distinctRequests {
		var puts []object
		for _, operation := range txn("txns", number, txnValue).Success {
			put := operation.GetRequestPut()
			if *role == "rest" {
				puts = append(puts, object{"put": object{"key": string(put.Key), "value": hex.EncodeToString(put.Value)[:txnValue]}})
			} else {
				puts = append(puts, object{"request_put": object{"key": put.Key, "value": put.Value}})
			}
		}
		bodies = append(bodies, must(json.Marshal(object{"success": puts})))
	}
	client, path := httpClient(true), map[string]string{"rest": "/api/v1/txn", "gateway": "/v3/kv/txn"}[*role]
	return func(ctx context.Context, number int) error {
		return exchange(ctx, client, http.MethodPost, path, bodies[number%len(bodies)])
	}
}

// probe checks the liveness as a kubelet does, on a new connection each time.
func probe(r *result) {
	client := httpClient(false)
	r.atRate(func(_ int, due time.Time) {
		ctx, cancel := context.WithTimeout(context.Background(), *timeout)
		defer cancel()
		r.ended(due, exchange(ctx, client, http.MethodGet, "/livez", nil))
	}).Wait()
}
