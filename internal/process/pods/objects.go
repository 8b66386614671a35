package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Workload is the state of a StatefulSet or DaemonSet.
type Workload struct {
	Observed bool   // its controller has seen the current spec
	Revision string // identifies the pod template
	MinReady time.Duration
	Grace    time.Duration // how long a pod may take to stop
	Pods     []Pod         // of a StatefulSet, by ordinal
	// A DaemonSet replaces its pods itself, so their numbers are enough.
	Desired, Updated, Available int
}

// Pod is one replica of a StatefulSet. UID is empty while it does not exist or is stopping.
type Pod struct {
	Name, UID  string
	Outdated   bool      // it has another revision than its workload
	OtherImage bool      // and another image
	ReadySince time.Time // zero if it is not ready
	Crashing   bool
	Trouble    string // why it is not ready
}

func (p Pod) ready() bool { return !p.ReadySince.IsZero() }

// The fields of Kubernetes' objects that matter here.
type (
	metadata struct {
		Name, UID, DeletionTimestamp string
		Generation                   int64
		Labels                       map[string]string
	}
	podSpec struct {
		TerminationGracePeriodSeconds int
		Containers                    []container
	}
	container struct{ Name, Image string }
	setObject struct {
		Metadata metadata
		Spec     struct {
			Replicas, MinReadySeconds int
			Selector                  struct{ MatchLabels map[string]string }
			Template                  struct{ Spec podSpec }
		}
		Status struct {
			ObservedGeneration                                              int64
			UpdateRevision                                                  string
			DesiredNumberScheduled, UpdatedNumberScheduled, NumberAvailable int
		}
	}
	podObject struct {
		Metadata metadata
		Spec     podSpec
		Status   struct {
			Conditions []struct {
				Type, Status, Message string
				LastTransitionTime    time.Time
			}
			ContainerStatuses []struct {
				RestartCount     int
				State, LastState struct {
					Waiting, Terminated struct{ Reason, Message string }
				}
			}
		}
	}
)

// crashLoop is the number of restarts from which a pod is given up without waiting for the timeout.
const crashLoop = 3

func (s setObject) workload() Workload {
	return Workload{Observed: s.Status.ObservedGeneration >= s.Metadata.Generation, MinReady: time.Duration(s.Spec.MinReadySeconds) * time.Second,
		Grace: time.Duration(s.Spec.Template.Spec.TerminationGracePeriodSeconds) * time.Second}
}

func (s setObject) daemonSet() Workload {
	w := s.workload()
	w.Revision = strconv.FormatInt(s.Metadata.Generation, 10)
	w.Desired, w.Updated, w.Available = s.Status.DesiredNumberScheduled, s.Status.UpdatedNumberScheduled, s.Status.NumberAvailable
	return w
}

func (s setObject) statefulSet(all []podObject) Workload {
	w := s.workload()
	w.Revision = s.Status.UpdateRevision
	for ordinal := range s.Spec.Replicas {
		p := Pod{Name: fmt.Sprintf("%s-%d", s.Metadata.Name, ordinal), Trouble: "it is stopping or has not been created"}
		if i := slices.IndexFunc(all, func(o podObject) bool { return o.Metadata.Name == p.Name && o.Metadata.DeletionTimestamp == "" }); i >= 0 {
			p = all[i].pod(s)
		}
		w.Pods = append(w.Pods, p)
	}
	return w
}

func (o podObject) pod(of setObject) Pod {
	p := Pod{Name: o.Metadata.Name, UID: o.Metadata.UID, Outdated: o.Metadata.Labels["controller-revision-hash"] != of.Status.UpdateRevision}
	// The pod may have injected sidecars.
	p.OtherImage = p.Outdated && slices.ContainsFunc(of.Spec.Template.Spec.Containers, func(c container) bool { return !slices.Contains(o.Spec.Containers, c) })
	for _, c := range o.Status.Conditions {
		if c.Type == "Ready" && c.Status == "True" {
			p.ReadySince = c.LastTransitionTime
		}
		if c.Type == "PodScheduled" && c.Status == "False" {
			p.Trouble = c.Message
		}
	}
	for _, c := range o.Status.ContainerStatuses {
		if waiting := c.State.Waiting; waiting.Reason != "" {
			p.Trouble = strings.TrimSpace(waiting.Reason + " " + cmp.Or(c.LastState.Terminated.Message, waiting.Message))
			p.Crashing = p.Crashing || waiting.Reason == "CrashLoopBackOff" && c.RestartCount >= crashLoop
		}
	}
	p.Trouble = cmp.Or(p.Trouble, "its readiness probe fails")
	return p
}
