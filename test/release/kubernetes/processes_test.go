package kubernetes

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// lastHost numbers the pods of all tests, each of which has its own address.
var lastHost atomic.Int32

// processes runs each pod's command with the build that its image tag names. Volumes are folders, and their paths
// are rewritten in arguments and variables.
type processes struct {
	*release
	dir  string
	exec sync.Map // by pod: the harness.Program of its container
}

func (r *release) withProcesses() *processes {
	c := &processes{release: r, dir: r.t.TempDir()}
	r.container = c.runContainer
	r.t.Cleanup(func() {
		logs, _ := filepath.Glob(filepath.Join(c.dir, "*.log")) // the pattern is valid
		for _, log := range logs {
			if text, _ := os.ReadFile(log); r.t.Failed() {
				r.t.Logf("%s:\n%s", filepath.Base(log), text[max(0, len(text)-4000):])
			}
		}
	})
	return c
}

func (c *processes) log(pod string) string { return filepath.Join(c.dir, pod+".log") }

func (c *processes) runContainer(ctx context.Context, p pod, report func(bool)) error {
	number := int(lastHost.Add(1)) + 1
	host, err := netlab.New(fmt.Sprint("pod", number), number)
	if err != nil {
		return err
	}
	if err := publish(host.Addr, fmt.Sprintf("%s.%s.%s.svc", p.Metadata.Name, p.Spec.Subdomain, c.namespace)); err != nil {
		return err
	}
	spec, root := p.Spec.Containers[0], filepath.Join(c.dir, p.Metadata.Name)
	fields := map[string]string{"metadata.name": p.Metadata.Name, "status.podIP": host.Addr, "spec.nodeName": "machine"}
	pairs := []string{"/var/lib/streamgate", root + "/var/lib/streamgate", "/run/streamgate", root + "/run/streamgate"}
	program := harness.Program{Path: built(p.tag()), Host: host, Env: []string{"KUBERNETES_SERVICE_HOST=127.0.0.1"}}
	for _, v := range spec.Env {
		value := fields[v.ValueFrom.FieldRef.FieldPath] + strings.NewReplacer(pairs...).Replace(v.Value)
		pairs, program = append(pairs, "$("+v.Name+")", value), program.With(v.Name+"="+value)
	}
	var args []string
	for _, arg := range spec.Args {
		args = append(args, strings.NewReplacer(pairs...).Replace(arg))
	}
	c.exec.Store(p.Metadata.Name, program)
	report(false)
	for ; ctx.Err() == nil; time.Sleep(time.Second) { // restarts it, as while it has no code
		if err := c.mountSecrets(ctx, p, root); err != nil {
			return err
		}
		process, err := program.Start(c.log(p.Metadata.Name), args...)
		if err != nil {
			return err
		}
		was := false
		for ; ctx.Err() == nil && process.Crashed() == nil; time.Sleep(kubeletPeriod) {
			if ready := probe(ctx, "http://"+host.Addr+":9090"+spec.ReadinessProbe.HTTPGet.Path); ready != was {
				was = ready
				report(ready)
			}
		}
		report(false)
		if c.t.Context().Err() != nil {
			process.Kill()
		} else if err := process.Stop(); err != nil && was && ctx.Err() != nil {
			c.t.Errorf("pod %s did not stop cleanly: %v", p, err)
		}
	}
	return nil
}

func probe(ctx context.Context, url string) bool {
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	req, _ := http.NewRequestWithContext(ctx, "GET", url, nil) // the URL is valid
	resp, err := netlab.Loopback.HTTP().Do(req)
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}

func (c *processes) mountSecrets(ctx context.Context, p pod, root string) error {
	for _, mount := range p.Spec.Containers[0].VolumeMounts {
		for _, v := range p.Spec.Volumes {
			if v.Name != mount.Name || v.Secret.SecretName == "" {
				continue
			}
			var secret struct{ Data map[string][]byte }
			_ = c.api.call(ctx, "GET", "/api/v1/namespaces/"+c.namespace+"/secrets/"+v.Secret.SecretName, nil, &secret) // it may not exist yet
			if err := writeFiles(root+mount.MountPath, secret.Data); err != nil {
				return err
			}
		}
	}
	return nil
}

// hosts stands in for the cluster's DNS. It replaces /etc/hosts in the test's own mount namespace.
var hosts struct {
	sync.Mutex
	addresses map[string]string
}

func publish(address, name string) error {
	hosts.Lock()
	defer hosts.Unlock()
	if err := netlab.Isolated(); err != nil {
		return err
	}
	file, first := built("hosts"), hosts.addresses == nil
	if first {
		hosts.addresses = map[string]string{"localhost": "127.0.0.1"}
	}
	hosts.addresses[name] = address
	var text []byte
	for name, address := range hosts.addresses {
		text = fmt.Appendf(text, "%s %s\n", address, name)
	}
	if err := os.WriteFile(file, text, 0o644); err != nil || !first {
		return err
	}
	return syscall.Mount(file, "/etc/hosts", "", syscall.MS_BIND, "")
}

// origin returns the program of the first origin's container, as `kubectl exec` runs it.
func (c *processes) origin() harness.Program {
	program, _ := c.exec.Load(releaseName + "-origin-0")
	return program.(harness.Program)
}

// follow runs the commands in Helm's notes.
func (c *processes) follow(notes string) {
	c.t.Helper()
	c.await("statefulset.kubernetes.io/pod-name=streamgate-origin-0", "origin-0:1.0.0")
	origin := c.origin()
	script := fmt.Sprintf(`kubectl() { if [ "$3" = exec ]; then ip netns exec %s %s "${@:7}"; else %s "$@"; fi; }`, origin.Host.Name, origin.Path, toolPath("cluster", "kubectl"))
	script += "\n" + strings.Join(regexp.MustCompile(`(?m)^  .*$`).FindAllString(notes, -1), "\n")
	_, _, err := harness.Program{Path: "bash", Env: origin.Env}.With("KUBECONFIG="+c.api.kubeconfig).Run(c.t.Context(), "-ec", script)
	c.must(err)
}
