package kubernetes

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"
)

// metrics stands in for metrics-server and prometheus-adapter.
type metrics struct {
	api    *controlPlane
	values sync.Map // what each pod reports, by "NAMESPACE/METRIC"
}

func startMetrics(c *controlPlane) (*metrics, error) {
	m, mux := &metrics{api: c}, http.NewServeMux()
	server := httptest.NewTLSServer(mux)
	const resources, custom = "metrics.k8s.io/v1beta1", "custom.metrics.k8s.io/v1beta2"
	mux.HandleFunc("GET /apis/"+resources+"/namespaces/{namespace}/pods", m.list(resources, "PodMetricsList", func(r *http.Request, p pod) object {
		return object{"metadata": object{"name": p.Metadata.Name}, "window": "1s",
			"containers": []object{{"name": "streamgate", "usage": object{"cpu": m.value(r, "cpu"), "memory": m.value(r, "memory")}}}}
	}))
	mux.HandleFunc("GET /apis/"+custom+"/namespaces/{namespace}/pods/{pod}/{metric}", m.list(custom, "MetricValueList", func(r *http.Request, p pod) object {
		return object{"describedObject": object{"kind": "Pod", "name": p.Metadata.Name}, "metric": object{"name": r.PathValue("metric")}, "value": m.value(r, r.PathValue("metric"))}
	}))
	ctx := context.Background()
	err := c.call(ctx, "POST", "/api/v1/namespaces/kube-system/services", object{"metadata": object{"name": "metrics"}, "spec": object{"type": "ExternalName", "externalName": "localhost"}}, nil)
	if err != nil {
		return nil, err
	}
	for group, version := range map[string]string{"metrics.k8s.io": "v1beta1", "custom.metrics.k8s.io": "v1beta2"} {
		mux.HandleFunc("GET /apis/"+group+"/"+version, func(w http.ResponseWriter, _ *http.Request) {
			reply(w, object{"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": group + "/" + version,
				"resources": []object{{"name": "pods", "namespaced": true, "kind": "PodMetrics", "verbs": []string{"get"}}}})
		})
		err := c.call(ctx, "POST", "/apis/apiregistration.k8s.io/v1/apiservices", object{"metadata": object{"name": version + "." + group},
			"spec": object{"group": group, "version": version, "groupPriorityMinimum": 100, "versionPriority": 100, "insecureSkipTLSVerify": true,
				"service": object{"namespace": "kube-system", "name": "metrics", "port": server.Listener.Addr().(*net.TCPAddr).Port}}}, nil)
		if err != nil {
			return nil, err
		}
	}
	return m, nil
}

func (m *metrics) value(r *http.Request, metric string) any {
	if v, ok := m.values.Load(r.PathValue("namespace") + "/" + metric); ok {
		return v
	}
	return "0"
}

// list answers with an item for each pod that the request selects.
func (m *metrics) list(version, kind string, item func(*http.Request, pod) object) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		all, err := m.api.pods(r.Context(), r.PathValue("namespace"), r.FormValue("labelSelector"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		var items []object
		for _, p := range all {
			i := item(r, p)
			i["timestamp"] = time.Now()
			items = append(items, i)
		}
		reply(w, object{"apiVersion": version, "kind": kind, "items": items})
	}
}

func reply(w http.ResponseWriter, o object) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(o) // fails only if the caller has left
}
