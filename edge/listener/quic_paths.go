package listener

import (
	"context"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
)

// sampleEvery is how often a connection that sends is counted in the metrics of its path.
const sampleEvery = 5 * time.Second

// pathSampler reports the round trips and losses of QUIC connections, whatever their congestion controller.
type pathSampler struct {
	metrics *Metrics
	open    sync.Map // keys are *sampledPath
}

type sampledPath struct {
	conn *quic.Conn

	mu         sync.Mutex // guards the rest
	sent, lost uint64     // packets that were reported
	bytes      uint64
}

// watching wraps an http3.Server.ConnContext.
func (s *pathSampler) watching(next connContext) connContext {
	return func(ctx context.Context, conn *quic.Conn) context.Context {
		p := &sampledPath{conn: conn}
		s.open.Store(p, nil)
		context.AfterFunc(conn.Context(), func() {
			s.open.Delete(p)
			p.report(s.metrics)
		})
		return next(ctx, conn)
	}
}

// run samples the open connections until ctx ends.
func (s *pathSampler) run(ctx context.Context) {
	ticker := time.NewTicker(sampleEvery)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			for p := range s.open.Range {
				p.(*sampledPath).report(s.metrics)
			}
		}
	}
}

// quietBytes are more than a health check or an idle viewer gets between two samples: 160 kbit/s.
const quietBytes = 100e3

func (p *sampledPath) report(m *Metrics) {
	p.mu.Lock()
	defer p.mu.Unlock()
	stats := p.conn.ConnectionStats()
	if stats.BytesSent < quietBytes {
		return
	}

	if stats.BytesSent-p.bytes >= quietBytes {
		m.roundTrip.Observe(stats.SmoothedRTT.Seconds())
	}
	lost := max(stats.PacketsLost, p.lost) // quic-go's count falls when a packet was only late
	m.lostPackets.Add(float64(lost - p.lost))
	m.sentPackets.Add(float64(stats.PacketsSent - p.sent))
	p.bytes = stats.BytesSent
	p.sent = stats.PacketsSent
	p.lost = lost
}
