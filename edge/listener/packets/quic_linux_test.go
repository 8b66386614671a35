package packets

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"math/big"
	"net"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
	"golang.org/x/net/ipv4"
)

// oldCard is a socket whose network card refuses trains of packets that waited.
type oldCard struct {
	*ipv4.PacketConn
	refused atomic.Int64
}

func (c *oldCard) WriteBatch(ms []ipv4.Message, flags int) (int, error) {
	for i := range ms {
		if !isTrain(&ms[i]) {
			continue
		}
		if i > 0 {
			return c.PacketConn.WriteBatch(ms[:i], flags)
		}
		c.refused.Add(1)
		return -1, syscall.EIO
	}
	return c.PacketConn.WriteBatch(ms, flags)
}

// Many connections download at the same time, so their packets wait and are joined.
func TestQUICConnectionsDownload(t *testing.T) {
	for _, name := range []string{"with segmentation offload", "card refuses trains", "through the backlog"} {
		t.Run(name, func(t *testing.T) {
			udp, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
			if err != nil {
				t.Fatal(err)
			}
			card := &oldCard{PacketConn: ipv4.NewPacketConn(udp)}
			c := Wrap(udp, new(Waits), func(bool) {}).(*conn)
			var waited atomic.Bool
			enough := waited.Load
			if name == "card refuses trains" {
				if raceDetector {
					t.Skip("quic-go reads sconn.gotGSOError without synchronization on this path")
				}
				c = wrap(udp, card, new(Waits), func(bool) {})
				enough = func() bool { return card.refused.Load() > 0 }
			}
			if name == "through the backlog" {
				c.backlog.behind = 0
			}
			c.load.limits = limits{1, 1, 1} // also reached by a machine that is busy with other things
			defer c.Close()
			stop := serve(t, c, func() { waited.Store(waited.Load() || c.lanes[0].holding.Load()) })
			defer stop()
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			var clients sync.WaitGroup
			for range 32 {
				clients.Go(func() {
					if err := download(ctx, udp.LocalAddr(), enough); err != nil {
						t.Error(err)
					}
				})
			}
			clients.Wait()
		})
	}
}

// content is what each stream sends.
var content = bytes.Repeat([]byte("0123456789"), 20_000)

// serve sends content on each stream that a client opens.
func serve(t *testing.T, c net.PacketConn, each func()) (stop func()) {
	t.Helper()
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour)}
	cert, err := x509.CreateCertificate(nil, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	tr := &quic.Transport{Conn: c, ConnectionIDLength: ConnectionIDLength}
	ln, err := tr.Listen(&tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: private}}, NextProtos: []string{"test"}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() {
		for {
			conn, err := ln.Accept(context.Background())
			if err != nil {
				return
			}
			running.Go(func() {
				for {
					s, err := conn.AcceptStream(context.Background())
					if err != nil {
						return
					}
					each()
					_, _ = s.Write(content) // the client notices what is missing
					_ = s.Close()
				}
			})
		}
	})
	return func() {
		if err := errors.Join(ln.Close(), tr.Close()); err != nil {
			t.Error(err)
		}
		running.Wait()
	}
}

// download gets the content again and again until it is enough, and then once more.
func download(ctx context.Context, from net.Addr, enough func() bool) error {
	conn, err := quic.DialAddr(ctx, from.String(), &tls.Config{InsecureSkipVerify: true, NextProtos: []string{"test"}}, nil)
	if err != nil {
		return err
	}
	defer conn.CloseWithError(0, "")
	for last := false; !last; {
		last = enough()
		s, err := conn.OpenStreamSync(ctx)
		if err != nil {
			return err
		}
		if _, err := s.Write([]byte{1}); err != nil {
			return err
		}
		got, err := io.ReadAll(s)
		if err != nil {
			return err
		}
		if !bytes.Equal(got, content) {
			return errors.New("wrong bytes")
		}
		_ = s.Close()
	}
	return nil
}
