package kubernetes

import (
	"strings"
	"testing"
)

const sharedOrigins = "origin.replicas=2,origin.databaseSecret=database,origin.masterKeySecret=master-key,origin.content.url=s3://videos"

func TestRolesAreUpgradedInOrder(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		r.install(chart, quick+","+sharedOrigins)
		r.await("", "edge-0:1.0.0 edge-1:1.0.0 origin-0:1.0.0 standby-0:1.0.0 watcher-0:1.0.0")
		r.must(r.upgrade("image.tag=2.0.0"))
		r.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 standby-0:2.0.0 origin-0:2.0.0")
		r.note(func() {
			if r.mostDown != 1 {
				t.Errorf("%d pods were down at once", r.mostDown)
			}
		})
		r.must(r.do("rollback", releaseName))
		r.wantStarted("origin-0:1.0.0 standby-0:1.0.0 watcher-0:1.0.0 edge-1:1.0.0 edge-0:1.0.0")
	})
}

func TestBadImageStopsAtTheFirstPod(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		r.install(chart, quick)
		r.awaitAll("1.0.0")
		r.wantFailure(r.upgrade("image.tag=bad"), "for pod streamgate-edge-1 to be ready: its readiness probe fails")
		r.wantStarted("edge-1:bad")
		r.must(r.do("rollback", releaseName))
		r.wantStarted("edge-1:1.0.0")
		r.awaitAll("1.0.0")
	})
}

func TestImageThatFailsAfterItWasReadyStopsAtTheFirstPod(t *testing.T) {
	r := newRelease(t, "helm4")
	r.install(chart, quick)
	r.awaitAll("1.0.0")
	r.wantFailure(r.upgrade("image.tag=late,upgrade.minReadySeconds=20,upgrade.podTimeoutSeconds=1"), "pod streamgate-edge-1")
	r.wantStarted("edge-1:late")
}

func TestBadOriginIsRolledBackWithEveryPod(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		r.install(chart, quick+",edge.service.type=ClusterIP") // Helm 3 would wait for a load balancer
		r.awaitAll("1.0.0")
		flag := "--rollback-on-failure"
		if strings.HasSuffix(t.Name(), "3") {
			flag = "--atomic"
		}
		r.wantFailure(r.upgrade("image.tag=2.0.0,origin.imageTag=bad", flag), "pod streamgate-origin-0")
		r.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 origin-0:bad origin-0:1.0.0 watcher-0:1.0.0 edge-1:1.0.0 edge-0:1.0.0")
		r.awaitAll("1.0.0")
	})
}

func TestUpgradeFromThePreviousChart(t *testing.T) {
	r := newRelease(t, "helm4")
	r.install(built("previous/deploy/helm/streamgate"), quick)
	r.awaitAll("1.0.0")
	r.must(r.upgrade("image.tag=2.0.0"))
	r.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 origin-0:2.0.0")
	r.must(r.do("rollback", releaseName))
	r.awaitAll("1.0.0")
}

func TestUpgradeKeepsThePolicyOrderedReady(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		r.install(built("ordered/deploy/helm/streamgate"), quick)
		r.awaitAll("1.0.0")
		r.must(r.upgrade("image.tag=2.0.0"))
		r.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 origin-0:2.0.0")
		r.wantFailure(r.upgrade("origin.imageTag=bad"), "pod streamgate-origin-0")
		r.must(r.do("rollback", releaseName))
		r.awaitAll("2.0.0")
		r.must(r.do("rollback", releaseName, "1"))
		r.awaitAll("1.0.0")
	})
}

func TestRollbackWithoutHooksRestoresEveryPod(t *testing.T) {
	r := newRelease(t, "helm4")
	r.install(chart, quick)
	r.awaitAll("1.0.0")
	r.must(r.upgrade("upgrade.ordered=false"))
	r.must(r.upgrade("image.tag=bad"))
	r.await("", "edge-0:1.0.0")
	r.must(r.do("rollback", releaseName))
	r.awaitAll("1.0.0")
	r.must(r.upgrade("upgrade.ordered=true,image.tag=2.0.0"))
	r.wantStarted("edge-1:2.0.0 edge-0:2.0.0 watcher-0:2.0.0 origin-0:2.0.0")
}

func TestCanaryIsHeldAndPromoted(t *testing.T) {
	r := newRelease(t, "helm4")
	r.install(chart, quick)
	r.awaitAll("1.0.0")
	r.must(r.upgrade("edge.green.replicas=1,edge.green.imageTag=2.0.0,edge.serving=both"))
	r.wantStarted("edge-green-0:2.0.0")
	r.must(r.api.call(t.Context(), "DELETE", "/api/v1/namespaces/"+r.namespace+"/pods/streamgate-edge-0", nil, nil)) // an eviction
	r.awaitServing("edge-0:1.0.0 edge-1:1.0.0 edge-green-0:2.0.0")
	r.must(r.upgrade("image.tag=2.0.0,edge.green.replicas=0,edge.serving=blue"))
	r.awaitAll("2.0.0")
}

func TestBlueGreenSwitchesTheService(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		r.install(chart, quick)
		r.awaitAll("1.0.0")
		r.must(r.upgrade("edge.green.replicas=2,edge.green.imageTag=bad"))
		if err := r.upgrade("edge.serving=green"); err == nil || !strings.Contains(err.Error(), "has 0 of 2 pods ready") {
			t.Fatalf("a switch to edges that are not ready: %v", err)
		}
		r.must(r.upgrade("edge.green.imageTag=2.0.0"))
		r.awaitServing("edge-0:1.0.0 edge-1:1.0.0")
		r.must(r.upgrade("edge.serving=green"))
		r.wantStarted("")
		r.awaitServing("edge-green-0:2.0.0 edge-green-1:2.0.0")
		r.must(r.do("rollback", releaseName))
		r.wantStarted("")
		r.awaitServing("edge-0:1.0.0 edge-1:1.0.0")
	})
}

func TestBlueGreenPassesThroughBothColours(t *testing.T) {
	eachHelm(t, func(t *testing.T, r *release) {
		pods := map[string]string{"blue": "edge-0:1.0.0 edge-1:1.0.0", "green": "edge-green-0:2.0.0 edge-green-1:2.0.0"}
		r.install(chart, quick+",edge.registerSeconds=2")
		r.awaitAll("1.0.0")
		r.must(r.upgrade("edge.green.replicas=2,edge.green.imageTag=2.0.0"))
		r.awaitReadyReplicas("edge-green", 2)
		for _, colour := range []string{"green", "blue"} {
			if err := r.upgrade("edge.serving=" + colour); err == nil || !strings.Contains(err.Error(), "both first") {
				t.Fatalf("a switch straight to %s: %v", colour, err)
			}
			r.must(r.upgrade("edge.serving=both"))
			r.awaitServing(pods["blue"] + " " + pods["green"])
			r.note(func() {
				if !strings.Contains(r.hookLog, "waiting 2s for the load balancer") {
					t.Errorf("the hook said %q", r.hookLog)
				}
			})
			r.must(r.upgrade("edge.serving=" + colour))
			r.awaitServing(pods[colour])
			r.wantStarted("")
		}
		notes, _, err := r.helm.Run(t.Context(), "upgrade", releaseName, chart, "--reuse-values",
			"--set", "edge.serving=green,edge.registerSeconds=0")
		if err != nil || !strings.Contains(notes, "went straight from blue to green") {
			t.Errorf("without edge.registerSeconds: %v: %s", err, notes)
		}
	})
}
