package kubernetes

import "testing"

func TestAutoscalerFollowsEachSignal(t *testing.T) {
	t.Parallel()
	// Twice the targets. Each edge requests one processor and 2 GiB.
	for metric, load := range map[string]string{"cpu": "1200m", "memory": "2Gi", "streamgate_viewers": "200", "streamgate_requests_per_second": "2000"} {
		t.Run(metric, func(t *testing.T) {
			r := newRelease(t, "helm4")
			r.install(chart, "edge.autoscaling.enabled=true,edge.autoscaling.maxReplicas=4,edge.autoscaling.memoryPercent=50,edge.autoscaling.viewers=100,edge.autoscaling.requestsPerSecond=1000")
			r.awaitServing("edge-0:1.0.0 edge-1:1.0.0")
			r.api.metrics.values.Store(r.namespace+"/"+metric, load)
			r.awaitServing("edge-0:1.0.0 edge-1:1.0.0 edge-2:1.0.0 edge-3:1.0.0")
		})
	}
}
