// Checks Kubernetes' storage layer: main ENDPOINTS SECONDS. ../../client-libraries runs it while nodes are killed.
//
// Creates, updates and deletes objects, lists them in pages, and watches them. Then it compacts, and the old revision must be
// reported as expired. Exit code 0 if the lists and the watch show what was written.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/apiserver/pkg/apis/example"
	examplev1 "k8s.io/apiserver/pkg/apis/example/v1"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/storagebackend"
	"k8s.io/apiserver/pkg/storage/storagebackend/factory"
)

const (
	prefix   = "/pods/"
	last     = "the-last-one"
	page     = 20
	patience = time.Minute
)

// everything selects all objects, at most so many in one answer.
func everything(limit int64) storage.SelectionPredicate {
	predicate := storage.Everything
	predicate.Limit = limit
	return predicate
}

func open(endpoints []string) (storage.Interface, func(), error) {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	utilruntime.Must(example.AddToScheme(scheme))
	utilruntime.Must(examplev1.AddToScheme(scheme))
	codec := serializer.NewCodecFactory(scheme).LegacyCodec(examplev1.SchemeGroupVersion)
	config := storagebackend.NewDefaultConfig("/registry", codec)
	config.Transport.ServerList = endpoints
	config.CompactionInterval = time.Second
	return factory.Create(
		*config.ForResource(schema.GroupResource{Resource: "pods"}),
		func() runtime.Object { return &example.Pod{} },
		func() runtime.Object { return &example.PodList{} },
		nil, // only watches without previous values derive names from keys
		prefix)
}

type check struct {
	context.Context
	store storage.Interface

	// The last known state of each object, by the revision of its last change.
	written map[string]string
}

// again repeats a request that fails because a node is down.
func (c *check) again(request func() error) error {
	for {
		err := request()
		if err == nil || c.Err() != nil || apierrors.IsConflict(err) || apierrors.IsInvalid(err) ||
			storage.IsExist(err) || storage.IsNotFound(err) || apierrors.IsResourceExpired(err) {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// write creates an object, or else updates or deletes it.
func (c *check) write(name string, i int) error {
	key := prefix + name
	result := &example.Pod{}
	switch _, exists := c.written[name]; {
	case !exists:
		pod := &example.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}}
		err := c.again(func() error { return c.store.Create(c, key, pod, result, 0) })
		if storage.IsExist(err) { // an earlier try took effect, although its answer was lost
			err = c.again(func() error { return c.store.Get(c, key, storage.GetOptions{}, result) })
		}
		if err != nil {
			return err
		}
	case i%7 == 0:
		err := c.again(func() error {
			return c.store.Delete(c, key, result, nil, storage.ValidateAllObjectFunc, nil, storage.DeleteOptions{})
		})
		if err != nil && !storage.IsNotFound(err) {
			return err
		}
		delete(c.written, name)
		return nil
	default:
		err := c.again(func() error {
			return c.store.GuaranteedUpdate(c, key, result, false, nil, storage.SimpleUpdate(func(old runtime.Object) (runtime.Object, error) {
				pod := old.(*example.Pod)
				pod.Labels = map[string]string{"change": strconv.Itoa(i)}
				return pod, nil
			}), nil)
		})
		if err != nil {
			return err
		}
	}
	c.written[name] = result.ResourceVersion
	return nil
}

// list returns the revisions of all objects, page by page, and the revision of the list.
func (c *check) list() (map[string]string, string, error) {
	found, predicate, revision := map[string]string{}, everything(page), ""
	for {
		pods := &example.PodList{}
		err := c.again(func() error {
			return c.store.GetList(c, prefix, storage.ListOptions{Recursive: true, Predicate: predicate}, pods)
		})
		if err != nil {
			return nil, "", err
		}
		for _, pod := range pods.Items {
			found[pod.Name] = pod.ResourceVersion
		}
		revision = pods.ResourceVersion
		if predicate.Continue = pods.Continue; predicate.Continue == "" {
			return found, revision, nil
		}
	}
}

func difference(what string, got, expected map[string]string) error {
	if fmt.Sprint(got) == fmt.Sprint(expected) {
		return nil
	}
	return fmt.Errorf("the %s shows %v instead of %v", what, got, expected)
}

// watch follows all changes from a revision on, until the object with the last name appears. It returns the revisions of all
// objects. If a watch ends with an error, another one continues. It begins with a list if the next revision is compacted.
func (c *check) watch(from string) (map[string]string, error) {
	seen := map[string]string{}
	for c.Err() == nil {
		watcher, err := c.store.Watch(c, prefix, storage.ListOptions{ResourceVersion: from, Recursive: true, Predicate: everything(0)})
		if err != nil {
			return nil, err
		}
		expired := false
		for event := range watcher.ResultChan() {
			if event.Type == watch.Error {
				expired = apierrors.IsResourceExpired(apierrors.FromObject(event.Object))
				break
			}
			pod := event.Object.(*example.Pod)
			revision, _ := strconv.Atoi(pod.ResourceVersion)
			if before, _ := strconv.Atoi(from); revision <= before {
				return nil, fmt.Errorf("the watch shows revision %d after %d", revision, before)
			}
			from = pod.ResourceVersion
			if event.Type == watch.Deleted {
				delete(seen, pod.Name)
			} else {
				seen[pod.Name] = pod.ResourceVersion
			}
			if pod.Name == last {
				watcher.Stop()
				return seen, nil
			}
		}
		watcher.Stop()
		if expired {
			if seen, from, err = c.list(); err != nil {
				return nil, err
			}
			if _, complete := seen[last]; complete {
				return seen, nil
			}
		}
	}
	return nil, c.Err()
}

func run(endpoints []string, length time.Duration) error {
	store, destroy, err := open(endpoints)
	if err != nil {
		return err
	}
	defer destroy()
	ctx, cancel := context.WithTimeout(context.Background(), length+patience)
	defer cancel()
	c := &check{Context: ctx, store: store, written: map[string]string{}}
	before, first, err := c.list()
	if err != nil {
		return err
	}
	if len(before) > 0 {
		return fmt.Errorf("there are %d objects already", len(before))
	}

	var seen map[string]string
	watched := make(chan error, 1)
	go func() {
		var err error
		seen, err = c.watch(first)
		watched <- err
	}()
	writes := 0
	for end := time.Now().Add(length); time.Now().Before(end); writes++ {
		if err := c.write(fmt.Sprintf("pod-%03d", writes%100), writes); err != nil {
			return err
		}
		time.Sleep(5 * time.Millisecond)
	}
	if err := c.write(last, 0); err != nil {
		return err
	}
	listed, _, err := c.list()
	if err == nil {
		err = difference("list", listed, c.written)
	}
	if err == nil {
		err = <-watched
	}
	if err == nil {
		err = difference("watch", seen, c.written)
	}
	if err != nil {
		return err
	}
	fmt.Printf("%d writes, %d objects\n", writes, len(c.written))
	return c.expired(first)
}

// expired waits until compaction has removed a revision.
func (c *check) expired(revision string) error {
	for c.Err() == nil {
		err := c.store.GetList(c, prefix, storage.ListOptions{
			ResourceVersion: revision, ResourceVersionMatch: metav1.ResourceVersionMatchExact, Recursive: true, Predicate: everything(0),
		}, &example.PodList{})
		if apierrors.IsResourceExpired(err) {
			return nil
		}
		time.Sleep(100 * time.Millisecond)
	}
	return fmt.Errorf("revision %s was not compacted", revision)
}

func main() {
	seconds, err := strconv.Atoi(os.Args[2])
	if err == nil {
		err = run(strings.Split(os.Args[1], ","), time.Duration(seconds)*time.Second)
	}
	if err != nil {
		fmt.Println("wrong:", err)
		os.Exit(1)
	}
}
