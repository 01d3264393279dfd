package main

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"
)

const (
	apiServer  = "https://127.0.0.1:6443"
	configMaps = "/api/v1/namespaces/default/configmaps"
	leaderLock = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager"
	token      = "trial"
)

// A controlPlane is a real API server with all three endpoints, and a controller manager, which exits if it loses its
// leadership. Its user creates 20 ConfigMaps a second, and reads as many.
type controlPlane struct {
	*trial
	server, manager *exec.Cmd
	managerEnded    chan struct{}
	client          *http.Client
	created         map[string]bool
}

func startKubernetes(t *trial) *controlPlane {
	shell("[ -f accounts.key ] || openssl genrsa -out accounts.key 2048; echo '%s,admin,1,system:masters' >tokens.csv", token)
	check(os.WriteFile("kubeconfig", fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Config", "current-context": "c",
		"clusters": [{"name": "c", "cluster": {"server": %q, "insecure-skip-tls-verify": true}}],
		"users": [{"name": "c", "user": {"token": %q}}],
		"contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}]}`, apiServer, token), 0o600))
	// The server signs its own certificate.
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true}
	p := &controlPlane{trial: t, client: &http.Client{Transport: transport}, created: map[string]bool{}, managerEnded: make(chan struct{})}
	p.server = launch("apiserver", fmt.Sprintf("kube-apiserver --etcd-servers %s,%s,%s --bind-address 127.0.0.1 --advertise-address 10.77.0.4"+
		" --cert-dir certificates --service-cluster-ip-range 10.96.0.0/16 --token-auth-file tokens.csv"+
		" --service-account-issuer https://kubernetes.default.svc --service-account-key-file accounts.key"+
		" --service-account-signing-key-file accounts.key", url(1, 2379), url(2, 2379), url(3, 2379)))
	p.await("/readyz")
	p.await("/api/v1/namespaces/default")
	p.manager = launch("manager", "kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --controllers namespace-controller")
	go func() {
		p.manager.Wait()
		close(p.managerEnded)
	}()
	p.await(leaderLock)
	return p
}

func (p *controlPlane) call(ctx context.Context, method, path, body string) ([]byte, error) {
	request := must(http.NewRequestWithContext(ctx, method, apiServer+path, strings.NewReader(body)))
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
	response, err := p.client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= 300 {
		err = fmt.Errorf("%s: %s", response.Status, answer)
	}
	return answer, err
}

// await returns the first successful answer to a GET.
func (p *controlPlane) await(path string) []byte {
	for ; ; time.Sleep(100 * time.Millisecond) {
		answer, err := p.call(p.ctx, "GET", path, "")
		if err == nil || p.ctx.Err() != nil {
			return must(answer, err)
		}
	}
}

func (p *controlPlane) interval() time.Duration { return 25 * time.Millisecond }

func (p *controlPlane) send(ctx context.Context, i int) error {
	if i%2 == 1 {
		_, err := p.call(ctx, "GET", leaderLock, "")
		return err
	}
	name := fmt.Sprint("object-", i)
	_, err := p.call(ctx, "POST", configMaps, fmt.Sprintf(`{"metadata": {"name": %q}, "data": {"a": %q}}`, name, strings.Repeat("v", 1024)))
	if err == nil {
		p.locked(func() { p.created[name] = true })
	}
	return err
}

func (p *controlPlane) finish(r *result) {
	var list struct {
		Items []struct{ Metadata struct{ Name string } }
	}
	check(json.Unmarshal(p.await(configMaps), &list))
	for _, item := range list.Items {
		delete(p.created, item.Metadata.Name)
	}
	if len(p.created) > 0 {
		r.wrong = append(r.wrong, fmt.Sprint(len(p.created), " objects lost"))
	}
	select {
	case <-p.managerEnded:
		r.lostLease = true
	default:
		p.manager.Process.Kill()
		<-p.managerEnded
	}
	p.server.Process.Kill()
	p.server.Wait()
}
