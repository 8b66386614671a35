package kubernetes

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const withNodes = "region=eu-west,drainSeconds=20,upgrade.minReadySeconds=1,upgrade.podTimeoutSeconds=120,edge.autoscaling.enabled=true"

func (c *processes) logged(pod, text string) bool {
	log, _ := os.ReadFile(c.log(releaseName + "-" + pod)) // empty before its start
	return strings.Contains(string(log), text)
}

func (c *processes) wantLogged(pod, text string) {
	c.t.Helper()
	if !c.logged(pod, text) {
		c.t.Errorf("%s has not logged %q", pod, text)
	}
}

func TestRealNodesAreUpgradedOnlyIfTheyPassTheirTrial(t *testing.T) {
	c := newRelease(t, "helm4").withProcesses()
	c.follow(c.install(chart, withNodes))
	c.awaitAll("1.0.0")

	c.must(c.upgrade("image.tag=2.0.0,origin.publicUrl=https://studio.example.org"))
	c.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 origin-0:2.0.0")
	c.wantLogged("origin-0", `--public-url sets origin.public_url to "https://studio.example.org"`)
	c.wantLogged("edge-1", "release passed its trial")
	c.awaitAll("2.0.0")

	c.wantFailure(c.upgrade("image.tag=3.0.0,upgrade.podTimeoutSeconds=30"), "pod streamgate-edge-1")
	c.wantStarted("edge-1:3.0.0")
	wait.Until(t, "the verdict", func() bool { return c.logged("edge-1", "lost the right") })
	c.awaitServing("edge-0:2.0.0")
	c.must(c.do("rollback", releaseName))
	c.awaitAll("2.0.0")
}

func TestEdgeJoinsWhileTheSecondOriginLeads(t *testing.T) {
	c := newRelease(t, "helm4").withProcesses()
	for name, data := range map[string]object{"database": {"url": pgtest.StartOn(t, netlab.Host{Addr: netlab.Driver}).URL}, "master-key": {"master.key": strings.Repeat("5a", 32)}} {
		c.must(c.api.call(t.Context(), "POST", "/api/v1/namespaces/"+c.namespace+"/secrets", object{"metadata": object{"name": name}, "stringData": data}, nil))
	}
	c.follow(c.install(chart, withNodes+","+sharedOrigins+",origin.content.url="+t.TempDir()+",edge.autoscaling.minReplicas=1,watcher.dns.enabled=true"))
	c.await("", "edge-0:1.0.0 origin-0:1.0.0 standby-0:1.0.0 watcher-0:1.0.0")

	sets := "/apis/apps/v1/namespaces/" + c.namespace + "/statefulsets/" + releaseName
	c.must(c.api.call(t.Context(), "PATCH", sets+"-origin", object{"spec": object{"replicas": 0}}, nil))
	c.await("", "edge-0:1.0.0 standby-0:1.0.0 watcher-0:1.0.0")
	c.must(c.api.call(t.Context(), "PATCH", "/apis/autoscaling/v2/namespaces/"+c.namespace+"/horizontalpodautoscalers/"+releaseName+"-edge", object{"spec": object{"minReplicas": 2}}, nil))
	c.await("", "edge-0:1.0.0 edge-1:1.0.0 standby-0:1.0.0 watcher-0:1.0.0")
	c.wantLogged("standby-0", "node admitted")
}
