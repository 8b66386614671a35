package kubernetes

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
)

const kubeletPeriod = 200 * time.Millisecond

// pod has the fields of a pod that the stand-in reads.
type pod struct {
	Metadata struct {
		Name, Namespace, UID, DeletionTimestamp string
		Labels                                  map[string]string
	}
	Spec   podSpec
	Status struct {
		Phase      string
		Conditions []condition
	}
}

type condition struct{ Type, Status string }

type podSpec struct {
	NodeName, ServiceAccountName, Subdomain string
	Containers                              []struct {
		Image string
		Args  []string
		Env   []struct {
			Name, Value string
			ValueFrom   struct{ FieldRef struct{ FieldPath string } }
		}
		ReadinessProbe struct{ HTTPGet struct{ Path string } }
		VolumeMounts   []struct{ Name, MountPath string }
	}
	Volumes []struct {
		Name   string
		Secret struct{ SecretName string }
	}
}

func (p pod) path() string {
	return "/api/v1/namespaces/" + p.Metadata.Namespace + "/pods/" + p.Metadata.Name
}
func (p pod) isHook() bool { return p.Metadata.Labels["job-name"] != "" }
func (p pod) ready() bool {
	return p.Metadata.DeletionTimestamp == "" && slices.Contains(p.Status.Conditions, condition{"Ready", "True"})
}

func (p pod) tag() string {
	_, tag, _ := strings.Cut(p.Spec.Containers[0].Image, ":")
	return tag
}

// String returns a name such as edge-0:1.0.0.
func (p pod) String() string {
	return strings.TrimPrefix(p.Metadata.Name, releaseName+"-") + ":" + p.tag()
}

func (c *controlPlane) pods(ctx context.Context, namespace, selector string) ([]pod, error) {
	var list struct{ Items []pod }
	err := c.call(ctx, "GET", "/api/v1/namespaces/"+namespace+"/pods?labelSelector="+url.QueryEscape(selector), nil, &list)
	return list.Items, err
}

// container runs a node's pod until ctx ends, and reports each change of its readiness.
type container func(ctx context.Context, p pod, report func(ready bool)) error

// byTag is a container without a process. The tag "bad" never gets ready, and "late" fails right after it has.
func byTag(ctx context.Context, p pod, report func(bool)) error {
	if report(p.tag() != "bad"); p.tag() == "late" {
		time.Sleep(2 * time.Second) // for the controllers and the hook to see it
		report(false)
	}
	<-ctx.Done()
	return nil
}

// kubelet stands in for the scheduler and the kubelet of one Kubernetes namespace.
type kubelet struct {
	t         *testing.T
	api       *controlPlane
	namespace string
	container container

	mu       sync.Mutex // guards the rest
	started  []string   // nodes' pods, in order
	mostDown int        // nodes' pods that were not ready at the same time
	hookLog  string
}

func (k *kubelet) run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	stop := map[string]context.CancelFunc{} // by UID
	for ; ctx.Err() == nil; time.Sleep(kubeletPeriod) {
		all, err := k.api.pods(ctx, k.namespace, "")
		if err != nil {
			continue
		}
		down := 0
		for _, p := range all {
			if !p.isHook() && !p.ready() {
				down++
			}
			if stop[p.Metadata.UID] == nil {
				within, cancel := context.WithCancel(ctx)
				stop[p.Metadata.UID] = cancel
				if !p.isHook() {
					k.note(func() { k.started = append(k.started, p.String()) })
				}
				running.Go(func() { k.runPod(ctx, within, p) })
			}
			if p.Metadata.DeletionTimestamp != "" {
				stop[p.Metadata.UID]()
			}
		}
		k.note(func() { k.mostDown = max(k.mostDown, down) })
	}
}

func (k *kubelet) note(f func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	f()
}

// runPod runs a pod until within ends, and then completes its deletion. Errors of the API are only logged, because the
// pod may be gone.
func (k *kubelet) runPod(ctx, within context.Context, p pod) {
	call := func(method, path string, in object) {
		if err := k.api.call(ctx, method, p.path()+path, in, nil); err != nil && ctx.Err() == nil {
			k.t.Logf("kubelet: %.200s", err)
		}
	}
	status := func(phase string, ready bool) {
		call("PATCH", "/status", object{"metadata": object{"uid": p.Metadata.UID}, "status": object{"phase": phase, "startTime": time.Now().Add(-time.Minute),
			"conditions": []object{{"type": "Ready", "status": map[bool]string{true: "True", false: "False"}[ready], "lastTransitionTime": time.Now()}}}})
	}
	call("POST", "/binding", object{"metadata": object{"name": p.Metadata.Name}, "target": object{"name": "machine"}})
	if p.isHook() {
		status(map[bool]string{true: "Succeeded", false: "Failed"}[k.runHook(within, p) == nil], false)
	} else if err := k.container(within, p, func(ready bool) { status("Running", ready) }); err != nil && within.Err() == nil {
		k.t.Errorf("pod %s: %v", p, err)
	}
	<-within.Done()
	call("DELETE", "", object{"gracePeriodSeconds": 0, "preconditions": object{"uid": p.Metadata.UID}})
}

// runHook runs the real command of a Job, with the rights of its service account.
func (k *kubelet) runHook(ctx context.Context, p pod) error {
	var token struct{ Status struct{ Token string } }
	dir := k.t.TempDir()
	err := k.api.call(ctx, "POST", "/api/v1/namespaces/"+k.namespace+"/serviceaccounts/"+p.Spec.ServiceAccountName+"/token", object{}, &token)
	if err := errors.Join(err, writeFiles(dir, map[string][]byte{"token": []byte(token.Status.Token), "ca.crt": k.api.ca, "namespace": []byte(k.namespace)})); err != nil {
		return err
	}
	program := harness.Program{Path: built("1.0.0"), Env: []string{"KUBERNETES_SERVICE_HOST=127.0.0.1", "KUBERNETES_SERVICE_PORT=6443"}}
	out, errs, err := program.Run(ctx, append(p.Spec.Containers[0].Args, "--service-account", dir)...)
	k.note(func() { k.hookLog += fmt.Sprint(out, errs) })
	k.t.Logf("%s:\n%s%s", p.Metadata.Name, out, errs)
	return err
}
