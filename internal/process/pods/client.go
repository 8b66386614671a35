package pods

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	callTimeout = 20 * time.Second
	// maxResponseBytes has room for the pods of a few thousand replicas.
	maxResponseBytes = 64 << 20
)

// Client calls the Kubernetes API as a pod's service account. It implements API.
type Client struct {
	server, account, namespace string
	http                       *http.Client
}

// NewClient makes a Client from the folder into which Kubernetes mounts a service account.
func NewClient(server, account string) (*Client, error) {
	const op = "internal/process/pods.NewClient"
	ca, err := os.ReadFile(filepath.Join(account, "ca.crt"))
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(ca) {
		return nil, fault.New(op, fault.Invalid, "%s/ca.crt contains no certificate", account)
	}
	namespace, err := os.ReadFile(filepath.Join(account, "namespace"))
	if err != nil {
		return nil, fault.As(op, fault.Invalid, err)
	}
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}
	return &Client{server, account, strings.TrimSpace(string(namespace)), &http.Client{Transport: transport, Timeout: callTimeout}}, nil
}

// Workload reads a StatefulSet with its pods, or a DaemonSet.
func (c *Client) Workload(ctx context.Context, name string) (Workload, error) {
	kind, short, _ := strings.Cut(name, "/")
	if kind != "statefulset" && kind != "daemonset" {
		return Workload{}, fault.New("internal/process/pods.Workload", fault.Invalid, "%q: want statefulset/NAME or daemonset/NAME", name)
	}
	var set setObject
	if err := c.call(ctx, http.MethodGet, "/apis/apps/v1/namespaces/"+c.namespace+"/"+kind+"s/"+url.PathEscape(short), nil, &set); err != nil {
		return Workload{}, err
	}
	if kind == "daemonset" {
		return set.daemonSet(), nil
	}
	var selector []string
	for label, value := range set.Spec.Selector.MatchLabels {
		selector = append(selector, label+"="+value)
	}
	var list struct{ Items []podObject }
	err := c.call(ctx, http.MethodGet, c.pods()+"?labelSelector="+url.QueryEscape(strings.Join(selector, ",")), nil, &list)
	return set.statefulSet(list.Items), err
}

// Delete deletes a pod, unless it has already been replaced.
func (c *Client) Delete(ctx context.Context, p Pod) error {
	err := c.call(ctx, http.MethodDelete, c.pods()+"/"+url.PathEscape(p.Name), fmt.Appendf(nil, `{"preconditions":{"uid":%q}}`, p.UID), &struct{}{})
	if k := fault.KindOf(err); k == fault.NotFound || k == fault.Conflict {
		return nil
	}
	return err
}

func (c *Client) pods() string { return "/api/v1/namespaces/" + c.namespace + "/pods" }

// call fails with fault.Unavailable if a retry may succeed.
func (c *Client) call(ctx context.Context, method, path string, body []byte, out any) error {
	const op = "internal/process/pods.call"
	token, err := os.ReadFile(filepath.Join(c.account, "token")) // the kubelet rotates it
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req, err := http.NewRequestWithContext(ctx, method, c.server+path, bytes.NewReader(body))
	if err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	req.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
	req.Header.Set("Content-Type", "application/json")
	resp, err := c.http.Do(req)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	defer resp.Body.Close()
	decoder := json.NewDecoder(io.LimitReader(resp.Body, maxResponseBytes))
	if resp.StatusCode < http.StatusMultipleChoices {
		return fault.As(op, fault.Unavailable, decoder.Decode(out))
	}
	var status struct{ Message string }
	_ = decoder.Decode(&status) // a proxy may send anything
	kind := fault.Unavailable
	switch resp.StatusCode {
	case http.StatusNotFound:
		kind = fault.NotFound
	case http.StatusConflict:
		kind = fault.Conflict
	case http.StatusForbidden:
		kind = fault.Forbidden
	}
	return fault.New(op, kind, "%s %s: %s: %s", method, req.URL.Path, resp.Status, status.Message)
}
