// Package kubernetes tests the Helm chart against a real API server and controller manager. run.sh starts it.
//
// No containers run. A stand-in for the kubelet executes the chart's hooks, and either reports a pod as ready according
// to its image tag or runs its command in a network namespace and follows its probe.
package kubernetes
