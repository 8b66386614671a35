package membership

import (
	"encoding/binary"
	"log"
	"strings"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// delegate receives the library's callbacks. They run with the library's lock held, so they copy,
// signal and return.
type delegate struct {
	meta        *atomic.Pointer[[]byte]
	incarnation uint64 // of this process
	state       *state
	notes       *notes
	log         *zap.Logger
}

func (d delegate) NotifyJoin(n *memberlist.Node)   { d.update(n) }
func (d delegate) NotifyUpdate(n *memberlist.Node) { d.update(n) }

func (d delegate) update(n *memberlist.Node) {
	node, err := decodeMeta(model.NodeName(strings.Clone(n.Name)), n.Meta)
	if err != nil {
		d.log.Warn("invalid node metadata", zap.String("peer", n.Name), zap.Error(err))
		d.state.remove(model.NodeName(n.Name), n.Address())
		return
	}
	if isOutdated(n.Meta) {
		if d.state.refuse(node, n.Address()) {
			d.log.Error("node refused: upgrade it, or first upgrade all nodes to the minimum release", zap.String("peer", n.Name),
				zap.String("version", node.Version), zap.String("minimum", MinimumRelease))
		}
		return
	}
	d.state.add(node, n.Address())
}

func (d delegate) NotifyLeave(n *memberlist.Node) {
	name := model.NodeName(strings.Clone(n.Name))
	d.state.remove(name, n.Address())
	d.notes.forget(name)
}

// NotifyConflict reports two nodes with the same name. The member list keeps the first one; an operator
// must rename the other.
func (d delegate) NotifyConflict(existing, other *memberlist.Node) {
	d.log.Error("two nodes have the same name", zap.String("peer", existing.Name),
		zap.String("address", existing.Address()), zap.String("other_address", other.Address()))
}

func (d delegate) NodeMeta(limit int) []byte {
	meta := *d.meta.Load()
	if len(meta) > limit {
		return nil // cannot happen: encodeMeta checks the limit
	}
	return meta
}

// AckPayload puts this process's incarnation into each answer to a probe.
func (d delegate) AckPayload() []byte { return binary.BigEndian.AppendUint64(nil, d.incarnation) }

// NotifyPingComplete receives the answer to a probe. The incarnation in it reveals a node that
// restarted before it was declared dead. Such a node knows only the seeds that it joined, and nobody if
// all seeds restarted too. The library alone would introduce it to the others only by chance, after
// pushPull or longer.
func (d delegate) NotifyPingComplete(n *memberlist.Node, _ time.Duration, payload []byte) {
	if len(payload) == 8 {
		d.state.noteIncarnation(model.NodeName(strings.Clone(n.Name)), binary.BigEndian.Uint64(payload))
	}
}

// stdLogger logs the library's lines, whose level is a prefix. Its errors are mostly about peers that
// do not answer, which is a warning at most here.
func stdLogger(l *zap.Logger) *log.Logger { return log.New(lineWriter{l.Named("gossip")}, "", 0) }

type lineWriter struct{ log *zap.Logger }

func (w lineWriter) Write(b []byte) (int, error) {
	line := strings.TrimSpace(string(b))
	level, text, ok := strings.Cut(line, "] ")
	if !ok {
		level, text = "", line
	}
	switch strings.TrimPrefix(level, "[") {
	case "ERR", "ERROR", "WARN":
		w.log.Warn("member list", zap.String("detail", text))
	default:
		w.log.Debug("member list", zap.String("detail", text))
	}
	return len(b), nil
}
