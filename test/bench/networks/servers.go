package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/distant"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// servers have the whole film at hand: the edge, the second edge with Reno, and nginx.
type servers struct {
	*distant.Cluster
	session    viewer.Session
	renditions []rendition // the best first
	nginx      *harness.Process
	nginxAddr  string

	routes sync.Mutex // held while a TCP connection gets its controller
}

type rendition struct {
	segments []viewer.Segment
	mbits    float64
}

func (b *bench) startServers(ctx context.Context) (s *servers, err error) {
	b.Link(netlab.Profile{})
	b.SecondEdge.Config.Edge.CongestionControl = "reno"
	if err := b.ColdStart(ctx, netlab.Cubic, b.Edge, b.SecondEdge); err != nil {
		return nil, err
	}

	s = &servers{Cluster: b.Cluster}
	near := b.ViewerAt(b.Neighbour).Patient()
	if s.session, _, err = b.open(ctx, near); err != nil {
		return nil, err
	}
	master, err := s.spread(ctx, near, viewer.Master)
	if err != nil {
		return nil, err
	}
	for _, playlist := range viewer.URIs(master) {
		if err := s.addRendition(ctx, near, playlist); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(s.renditions, func(a, b rendition) int { return cmp.Compare(b.mbits, a.mbits) })

	return s, s.startNginx(b.nginx)
}

func (s *servers) stop() { _ = s.nginx.Stop() } // at worst, it ends with the namespace

func (s *servers) addRendition(ctx context.Context, v viewer.Client, playlist string) error {
	text, err := s.spread(ctx, v, playlist)
	if err != nil {
		return err
	}
	list, err := viewer.ParsePlaylist(playlist, text)
	if err != nil {
		return err
	}

	var bytes int64
	for _, segment := range list.Segments {
		body, err := s.spread(ctx, v, segment.Path)
		if err != nil {
			return err
		}
		bytes += int64(len(body))
	}
	s.renditions = append(s.renditions, rendition{list.Segments, mbits(bytes, time.Duration(len(list.Segments))*segmentTime)})
	return nil
}

// spread puts a file into the caches of both edges, and into nginx's folder.
func (s *servers) spread(ctx context.Context, v viewer.Client, file string) ([]byte, error) {
	body, err := v.Fetch(ctx, s.session.URL(file))
	if err != nil {
		return nil, err
	}
	if err := v.Served(ctx, s.session.At(s.SecondEdge.Base).URL(file)); err != nil {
		return nil, err
	}

	path := filepath.Join(s.Path("nginx"), file)
	return body, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, body, 0o600))
}

// bestWithin returns the best rendition that needs no more than so many Mbit/s, or else the smallest.
func (s *servers) bestWithin(limit float64) []viewer.Segment {
	for _, r := range s.renditions {
		if r.mbits <= limit {
			return r.segments
		}
	}
	return s.renditions[len(s.renditions)-1].segments
}

// With its default stream buffer, nginx would send only 64 KB in a round trip.
const nginxConf = `daemon off;
master_process off;
user root;
error_log stderr warn;
pid nginx.pid;
events {}
http {
	access_log off;
	client_body_temp_path temp;
	proxy_temp_path temp;
	fastcgi_temp_path temp;
	uwsgi_temp_path temp;
	scgi_temp_path temp;
	server {
		listen %s quic;
		quic_gso on;
		http3_stream_buffer_size 1m;
		ssl_certificate %s;
		ssl_certificate_key %s;
		root .;
	}
}
`

func (s *servers) startNginx(program string) (err error) {
	if s.nginxAddr, err = s.Addr(s.EdgeHost); err != nil {
		return err
	}
	conf, pair := s.Path("nginx.conf"), s.Edge.Config.Edge.TLS
	if err := os.WriteFile(conf, fmt.Appendf(nil, nginxConf, s.nginxAddr, pair.Cert, pair.Key), 0o600); err != nil {
		return err
	}

	log := filepath.Join(s.Logs, "nginx.log")
	s.nginx, err = harness.Program{Path: program, Host: s.EdgeHost}.Start(log, "-p", s.Path("nginx"), "-c", conf)
	return err
}
