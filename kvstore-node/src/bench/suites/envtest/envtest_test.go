// Package envtest checks that controller-runtime's envtest can use the program as its etcd.
package envtest

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

var programs = flag.String("bin-dir", "", "the directory of etcd and kube-apiserver")

func TestAPIServerStoresAndWatches(t *testing.T) {
	t.Setenv("TEST_ASSET_ETCD", filepath.Join(*programs, "etcd"))
	environment := envtest.Environment{BinaryAssetsDirectory: *programs, AttachControlPlaneOutput: true}
	// The network of the test has no default route, from which the API server would take its address.
	environment.ControlPlane.GetAPIServer().Configure().Set("advertise-address", "127.0.0.1").
		Set("endpoint-reconciler-type", "none")
	config, err := environment.Start()
	require.NoError(t, err)
	defer func() { assert.NoError(t, environment.Stop()) }()
	ctx, configMaps := t.Context(), kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps("default")

	object, err := configMaps.Create(ctx, &core.ConfigMap{ObjectMeta: meta.ObjectMeta{Name: "a"}}, meta.CreateOptions{})
	require.NoError(t, err)
	changes, err := configMaps.Watch(ctx, meta.SingleObject(object.ObjectMeta))
	require.NoError(t, err)
	defer changes.Stop()
	object.Data = map[string]string{"color": "blue"}
	_, err = configMaps.Update(ctx, object, meta.UpdateOptions{})
	require.NoError(t, err)
	_, err = configMaps.Update(ctx, object, meta.UpdateOptions{})
	require.True(t, errors.IsConflict(err), "an update of an old version must conflict, got %v", err)
	require.NoError(t, configMaps.Delete(ctx, "a", meta.DeleteOptions{}))

	for _, expected := range []watch.EventType{watch.Modified, watch.Deleted} {
		event := <-changes.ResultChan()
		require.Equal(t, expected, event.Type)
		require.Equal(t, object.Data, event.Object.(*core.ConfigMap).Data)
	}
}

// `go test ./...` runs packages in parallel, each with an etcd of its own.
func TestTwoStoresRunAtOnce(t *testing.T) {
	for range 2 {
		store := &envtest.Etcd{Path: filepath.Join(*programs, "etcd"), Out: os.Stdout, Err: os.Stderr}
		require.NoError(t, store.Start())
		t.Cleanup(func() { assert.NoError(t, store.Stop()) })
	}
}
