package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

// An endpoint is a port, and what a client needs to use it.
type endpoint struct {
	address string
	tls     *tls.Config
	user    string     // is also the password
	inside  *namespace // has the port
}

func (e endpoint) url() string {
	if e.tls != nil {
		return "https://" + e.address
	}
	return "http://" + e.address
}

// connect returns a client with the library's default settings, which is closed when the context ends.
func (e endpoint) connect(ctx context.Context, options ...grpc.DialOption) (*etcd.Client, error) {
	if e.inside != nil {
		options = append([]grpc.DialOption{grpc.WithContextDialer(e.dialWithKeepalives)}, options...)
	}
	client, err := etcd.New(etcd.Config{
		Context: ctx, Endpoints: []string{e.url()}, TLS: e.tls, Username: e.user, Password: e.user,
		DialOptions: options, Logger: zap.NewNop(),
	})
	if err == nil {
		context.AfterFunc(ctx, func() { _ = client.Close() })
	}
	return client, err
}

// dialWithKeepalives is for the neighbor and the other healthy clients, which a firewall must never forget.
func (e endpoint) dialWithKeepalives(ctx context.Context, address string) (net.Conn, error) {
	return e.inside.dial(ctx, &net.Dialer{KeepAlive: firewallTimeout / 4}, address)
}

func (e endpoint) fetch(ctx context.Context, path string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, e.url()+path, nil)
	if err != nil {
		return nil, err
	}
	dial := func(ctx context.Context, _, address string) (net.Conn, error) {
		return e.dialWithKeepalives(ctx, address)
	}
	response, err := (&http.Transport{DialContext: dial, TLSClientConfig: e.tls, DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: %s", path, response.Status)
	}
	return io.ReadAll(response.Body)
}

func freeAddresses(n int) (addresses []string, err error) {
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer listener.Close()
		addresses = append(addresses, listener.Addr().String())
	}
	return addresses, nil
}

const certificateFile, keyFile = "certificate.pem", "key.pem"

// createCertificate writes a certificate that is its own authority, and returns the configuration that trusts it.
func createCertificate(directory string) (*tls.Config, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		Subject:     pkix.Name{Organization: []string{"nodes"}},
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore:   time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(1, 0, 0),
		IsCA: true, BasicConstraintsValid: true,
		KeyUsage:    x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	signed, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return nil, err
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	certificate, trusted := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}), x509.NewCertPool()
	trusted.AppendCertsFromPEM(certificate)
	return &tls.Config{RootCAs: trusted}, errors.Join(
		os.WriteFile(filepath.Join(directory, certificateFile), certificate, 0o600),
		os.WriteFile(filepath.Join(directory, keyFile), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), 0o600))
}
