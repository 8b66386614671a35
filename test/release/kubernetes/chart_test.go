package kubernetes

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// valueFiles returns the files in values, and the examples of values in the manual.
func valueFiles(t *testing.T) []string {
	t.Helper()
	files, _ := filepath.Glob("values/*.yaml") // the pattern is valid
	manual, err := os.ReadFile("../../../docs/kubernetes.md")
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile("(?s)(?:<<'END'|```yml)\n((?:image|origin|edge|backup):.*?)\n(?:END|```)").FindAllSubmatch(manual, -1)
	if len(examples) < 4 {
		t.Fatalf("found only %d examples in the manual", len(examples))
	}
	for i, example := range examples {
		files = append(files, filepath.Join(t.TempDir(), fmt.Sprintf("manual-%d.yaml", i)))
		if err := os.WriteFile(files[len(files)-1], example[1], 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return files
}

func TestChartPassesLint(t *testing.T) {
	t.Parallel()
	for _, helm := range []string{"helm3", "helm4"} {
		for _, file := range valueFiles(t) {
			if out, _, err := tool(t, helm, "helm").Run(t.Context(), "lint", "--strict", "--kube-version", "1.34.3", chart, "-f", file); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		}
	}
}

func TestChartRefusesWrongValues(t *testing.T) {
	t.Parallel()
	const both = "edge.autoscaling.enabled=true,recommendations.enabled=true,recommendations.updateMode=Initial,"
	for values, says := range map[string]string{
		"edge.kind=Deployment": "kind", "edge.replica=3": "replica", "zone=video": "zone", "drainSeconds=2m": "drainSeconds", "worker.diskGiB=50Gi": "diskGiB",
		"origin.publicUrl=http://origin.example.org":                  "publicUrl",
		"origin.replicas=2":                                           "needs origin.databaseSecret",
		"origin.databaseSecret=db":                                    "needs origin.content.url",
		sharedOrigins + ",origin.advertise=a.example":                 "cannot name several origins",
		"backup.url=s3://backups":                                     "needs backup.keySecret",
		"origin.ingest.enabled=true":                                  "needs origin.tlsSecret",
		"acme.eabKeyId=kid":                                           "or neither",
		"edge.serving=green":                                          "needs edge.green.replicas",
		"edge.kind=DaemonSet,edge.green.replicas=1":                   "needs edge.kind",
		"edge.autoscaling.enabled=true,edge.autoscaling.cpuPercent=0": "needs a target",
		both + "edge.autoscaling.memoryPercent=80":                    "both autoscalers would act on the edges' memory",
		both + "recommendations.edgeResources={cpu}":                  "both autoscalers would act on the edges' cpu",
	} {
		_, errs, err := tool(t, "helm4", "helm").Run(t.Context(), "template", chart, "--set", values)
		if err == nil || !strings.Contains(errs, says) {
			t.Errorf("%s: %v, want %q", values, err, says)
		}
	}
}

func TestChartPassesValuesOn(t *testing.T) {
	t.Parallel()
	out, _, err := tool(t, "helm4", "helm").Run(t.Context(), "template", releaseName, chart, "-f", "values/shared.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`{name: STREAMGATE_ORIGIN_QUOTA_BYTES, value: "1250000000"}`, `{name: STREAMGATE_ORIGIN_WORKERS, value: "0"}`, "AWS_REGION", "mountPath: /geoip",
		`{name: STREAMGATE_BACKUP_KEY_FILE, value: "/run/streamgate/backup-key/backup.key"}`, `{name: backup-key, secret: {"secretName":"backup-key"}}`,
		`updateMode: "Initial"`, `controlledResources: ["memory"]`, "name: streamgate-edge-udp", "sessionAffinity: None", "loadBalancerClass: example.org/balancer",
		"/readyz?role=origin", "minReadySeconds: 20", "sleep: {seconds: 15}", "terminationGracePeriodSeconds: 165",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("the objects lack %s", want)
		}
	}
}

func TestChartPublishesTheIngestOnlyIfAsked(t *testing.T) {
	t.Parallel()
	for _, enabled := range []bool{true, false} {
		out, _, err := tool(t, "helm4", "helm").Run(t.Context(), "template", releaseName, chart, "-f", "values/live.yaml",
			"--set", fmt.Sprint("origin.ingest.enabled=", enabled))
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{
			`{name: STREAMGATE_ORIGIN_RTMPS_ADDR, value: ":1936"}`, "{name: rtmps, port: 1936}", "- {port: 1936}",
			`{name: STREAMGATE_ORIGIN_RTMP_ADDR, value: ":1935"}`, "{name: rtmp, port: 1935}", "- {port: 1935}",
			`{name: STREAMGATE_ORIGIN_LIVE_PUBLIC_HOST, value: "live.example.org"}`,
		} {
			if strings.Contains(out, text) != enabled {
				t.Errorf("enabled is %t, but not so %s", enabled, text)
			}
		}
	}
}

func TestAPIServerAcceptsTheObjects(t *testing.T) {
	r := newRelease(t, "helm4")
	kubectl := tool(t, "cluster", "kubectl").With("KUBECONFIG=" + r.api.kubeconfig)
	for _, file := range valueFiles(t) {
		// Without the kinds of other projects.
		out, _, err := r.helm.Run(t.Context(), "template", chart, "-f", file, "--set", "monitoring.podMonitor=false,monitoring.alerts=false,recommendations.enabled=false")
		r.must(err)
		dir := t.TempDir()
		r.must(writeFiles(dir, map[string][]byte{"objects.yaml": []byte(out)}))
		if _, _, err := kubectl.Run(t.Context(), "apply", "-n", r.namespace, "--server-side", "--dry-run=server", "--validate=strict", "-f", dir); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}
