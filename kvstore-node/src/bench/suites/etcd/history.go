// Package robustness drives a cluster with the traffic of etcd's robustness tests, and lets their validation judge it.
package robustness

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

// check returns an error unless linearizability, watches and reads of old revisions are all validated and correct.
func check(log *zap.Logger, config validate.Config, reports []report.ClientReport) error {
	writes, err := committedWrites(reports)
	if err != nil {
		return err
	}
	result := validate.ValidateAndReturnVisualize(log, config, reports, writes, time.Minute)
	if err := result.Error(); err != nil {
		return err
	}
	if result.Watch.Status != validate.Success || result.Serializable.Status != validate.Success {
		return errors.New("the validation of watches or old revisions was skipped")
	}
	return nil
}

// committedWrites replaces the requests that etcd's tests read from its write-ahead log. For each revision, it finds
// the client's request that makes exactly the change in etcd's model that watchers have reported.
func committedWrites(reports []report.ClientReport) ([]model.EtcdRequest, error) {
	var all, unanswered []porcupine.Operation
	var writes, compactions []model.EtcdRequest
	answered := map[int64][]porcupine.Operation{}
	for _, client := range reports {
		all = append(all, client.KeyValue...)
	}
	state := model.DeterministicModel(model.ModelKeys(all)).Init().(model.EtcdState)
	for _, operation := range all {
		request, response := operation.Input.(model.EtcdRequest), operation.Output.(model.MaybeEtcdResponse)
		switch {
		case request.IsRead():
		case request.Type == model.LeaseGrant: // has no revision, and only needs to precede the use of the lease
			state, _ = state.Step(request)
			writes = append(writes, request)
		case response.Error == "":
			answered[response.Revision] = append(answered[response.Revision], operation)
		case request.Type == model.Compact: // listed last, so that the validation allows both outcomes at any time
			compactions = append(compactions, request)
		default:
			unanswered = append(unanswered, operation)
		}
	}
	changes := watchedChanges(reports)
	for range len(changes) {
		revision := state.Revision + 1
		watched, found := changes[revision]
		if !found {
			return nil, fmt.Errorf("no watcher has received revision %d", revision)
		}
		candidates := slices.Concat(answered[revision], unanswered)
		cause := slices.IndexFunc(candidates, func(o porcupine.Operation) bool { return watched.isMadeBy(o, state) })
		if cause < 0 {
			return nil, fmt.Errorf("no request explains revision %d: %v", revision, watched.events)
		}
		request := candidates[cause].Input.(model.EtcdRequest)
		state, _ = state.Step(request)
		writes = append(writes, request)
	}
	return append(writes, compactions...), nil
}

// change is what all watchers together have received for one revision.
type change struct {
	events    map[model.Event]bool
	firstSeen time.Duration
}

func watchedChanges(reports []report.ClientReport) map[int64]*change {
	var responses []model.WatchResponse
	for _, client := range reports {
		for _, watch := range client.Watch {
			responses = append(responses, watch.Responses...)
		}
	}
	changes := map[int64]*change{}
	for _, response := range responses {
		for _, event := range response.Events {
			if changes[event.Revision] == nil {
				changes[event.Revision] = &change{map[model.Event]bool{}, response.Time}
			}
			seen := changes[event.Revision]
			seen.events[event.Event] = true
			seen.firstSeen = min(seen.firstSeen, response.Time)
		}
	}
	return changes
}

func (c *change) isMadeBy(operation porcupine.Operation, before model.EtcdState) bool {
	after, expected := before.Step(operation.Input.(model.EtcdRequest))
	response := operation.Output.(model.MaybeEtcdResponse)
	if operation.Call > c.firstSeen.Nanoseconds() || response.Error == "" && !model.Match(expected, response) {
		return false
	}
	events := map[model.Event]bool{}
	for i, value := range after.KeyValues {
		if value == nil && before.KeyValues[i] != nil {
			events[model.Event{Type: model.DeleteOperation, Key: after.Keys[i]}] = true
		} else if value != nil && value.ModRevision > before.Revision {
			events[model.Event{Type: model.PutOperation, Key: after.Keys[i], Value: value.Value}] = true
		}
	}
	return maps.Equal(events, c.events)
}
