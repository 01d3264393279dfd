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
	writes, lost, err := committedWrites(reports)
	if err != nil {
		return err
	}
	// Each unanswered write can double the search for a linearization. Leaving one out only allows fewer histories.
	reports = slices.Clone(reports)
	for i, client := range reports {
		isLost := func(o porcupine.Operation) bool { return lost[callOf(o)] }
		reports[i].KeyValue = slices.DeleteFunc(slices.Clone(client.KeyValue), isLost)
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

// call identifies an operation.
type call struct {
	client int
	time   int64
}

func callOf(operation porcupine.Operation) call { return call{operation.ClientId, operation.Call} }

// committedWrites replaces the requests that etcd's tests read from its write-ahead log. For each revision, it finds
// the client's request that makes exactly the change in etcd's model that watchers have reported. It also returns
// the unanswered writes that cannot have made any revision.
func committedWrites(reports []report.ClientReport) ([]model.EtcdRequest, map[call]bool, error) {
	var all, unanswered []porcupine.Operation
	var writes, compactions []model.EtcdRequest
	answered, lost := map[int64][]porcupine.Operation{}, map[call]bool{}
	for _, client := range reports {
		all = append(all, client.KeyValue...)
	}
	state := model.DeterministicModel(model.ModelKeys(all)).Init().(model.EtcdState)
	for _, operation := range all {
		request, response := operation.Input.(model.EtcdRequest), operation.Output.(model.MaybeEtcdResponse)
		switch {
		case request.IsRead():
		case request.Type == model.LeaseGrant && response.Error == "": // only needs to precede the use of the lease
			state, _ = state.Step(request)
			writes = append(writes, request)
		case response.Error == "":
			answered[response.Revision] = append(answered[response.Revision], operation)
		case request.Type == model.Compact: // listed last, so that the validation allows both outcomes at any time
			compactions = append(compactions, request)
		default:
			unanswered = append(unanswered, operation)
			lost[callOf(operation)] = true
		}
	}
	changes := watchedChanges(reports)
	for range len(changes) {
		revision := state.Revision + 1
		watched, found := changes[revision]
		if !found {
			return nil, nil, fmt.Errorf("no watcher has received revision %d", revision)
		}
		causes := watched.causesAmong(answered[revision], state)
		// The answer to a revocation does not say whether it has deleted anything.
		if len(causes) == 0 || causes[0].Input.(model.EtcdRequest).Type == model.LeaseRevoke {
			causes = append(causes, watched.causesAmong(unanswered, state)...)
		}
		for _, cause := range causes {
			delete(lost, callOf(cause))
		}
		if len(causes) == 0 {
			return nil, nil, fmt.Errorf("no request explains revision %d: %v", revision, watched.events)
		}
		request := causes[0].Input.(model.EtcdRequest)
		state, _ = state.Step(request)
		writes = append(writes, request)
	}
	return append(writes, compactions...), lost, nil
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

func (c *change) causesAmong(operations []porcupine.Operation, before model.EtcdState) []porcupine.Operation {
	return slices.DeleteFunc(slices.Clone(operations), func(o porcupine.Operation) bool { return !c.isMadeBy(o, before) })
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
