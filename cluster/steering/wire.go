package steering

import (
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// Topic is the topic of the notes (cluster/membership) that have a Report.
const Topic = "edges"

// TrialTopic is the topic of the notes whose Report lists the edges that have failed their trial.
const TrialTopic = "trials"

const (
	// maxReason clips the text of an observation, so that about ten fit into a note.
	maxReason = 80
	// maxObservations limits what a report may contain.
	maxObservations = 256
)

// Encode encodes as many observations as fit into a note: first those about edges that are down. Alone
// is as in Report.
func Encode(observations []Observation, alone bool, maxBytes int) []byte {
	m := &v1.EdgeReport{Alone: alone}
	out, _ := proto.Marshal(m) // never fails
	for _, down := range []bool{true, false} {
		for _, o := range observations {
			if o.Down != down {
				continue
			}
			m.Edges = append(m.Edges, &v1.EdgeOpinion{Edge: string(o.Edge), Incarnation: o.Incarnation, Down: o.Down, Reason: clip(o.Reason),
				SinceUnixMillis: millis(o.Since), RecoveredUnixMillis: millis(o.Recovered)})
			b, err := proto.Marshal(m)
			if err != nil || len(b) > maxBytes {
				return out
			}
			out = b
		}
	}
	return out
}

// decode is the reverse of Encode. It returns nothing for a note that it cannot read.
func decode(from model.NodeName, note []byte) Report {
	r, m := Report{Observer: from}, &v1.EdgeReport{}
	if proto.Unmarshal(note, m) != nil {
		return r
	}
	r.Alone = m.GetAlone()
	for _, o := range m.GetEdges()[:min(len(m.GetEdges()), maxObservations)] {
		r.Observations = append(r.Observations, Observation{Edge: model.NodeName(o.GetEdge()), Incarnation: o.GetIncarnation(), Down: o.GetDown(), Reason: clip(o.GetReason()),
			Since: at(o.GetSinceUnixMillis()), Recovered: at(o.GetRecoveredUnixMillis())})
	}
	return r
}

// clip also removes what is not UTF-8, which protobuf rejects.
func clip(s string) string {
	if len(s) > maxReason {
		s = s[:maxReason]
	}
	return string([]rune(s))
}

func millis(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

func at(millis int64) time.Time {
	if millis == 0 {
		return time.Time{}
	}
	return time.UnixMilli(millis).UTC()
}
