package main

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// nginx is Debian's nginx with the peer's page and a copy of a session's files.
type nginx struct {
	*harness.Process
	url   string
	ports *ports.Block
}

// conf is a usual configuration: precompressed text, sendfile, HTTP/2. It uses an edge's
// certificate, so that handshakes cost the same.
const conf = `daemon off;
user root;
worker_processes auto;
error_log stderr warn;
pid %[1]s/nginx.pid;
events {}
http {
	access_log off;
	sendfile on;
	tcp_nopush on;
	ssl_protocols TLSv1.2 TLSv1.3;
	gzip_static on;
	types {
		text/html html;
		text/javascript js;
		application/vnd.apple.mpegurl m3u8;
		video/mp4 mp4;
		video/iso.segment m4s;
	}
	client_body_temp_path %[1]s/body;
	proxy_temp_path %[1]s/proxy;
	fastcgi_temp_path %[1]s/fastcgi;
	uwsgi_temp_path %[1]s/uwsgi;
	scgi_temp_path %[1]s/scgi;
	server {
		listen %[2]s ssl http2;
		ssl_certificate %[3]s;
		ssl_certificate_key %[4]s;
		root %[1]s/files;
		location = /favicon.ico {
			return 204;
		}
		location /assets/ {
			expires max;
		}
	}
}
`

// startNginx copies a session's files, builds the page and serves both. The caller closes a
// result that is not nil, also after an error.
func (b *bench) startNginx(ctx context.Context, token string) (*nginx, error) {
	say("copying the session's files and building the peer's page")
	files := filepath.Join(b.dir, "files")
	if err := b.mirror(ctx, token, filepath.Join(files, "play")); err != nil {
		return nil, fmt.Errorf("copy of the video: %w", err)
	}
	root, err := harness.Root()
	if err != nil {
		return nil, err
	}
	if _, _, err := (harness.Program{Path: "node"}).Run(ctx, filepath.Join(root, "test/bench/startup/peer/build.mjs"), files); err != nil {
		return nil, fmt.Errorf("page of the peer: %w", err)
	}
	block, err := ports.Reserve()
	if err != nil {
		return nil, err
	}
	n := &nginx{url: fmt.Sprintf("https://localhost:%d/", block.Base), ports: block, Process: &harness.Process{
		Program: harness.Program{Path: b.o.nginx}, Args: []string{"-c", filepath.Join(b.dir, "nginx.conf")}, Log: filepath.Join(b.dir, "nginx.log")}}
	secrets := filepath.Dir(b.demo.CA)
	text := fmt.Sprintf(conf, b.dir, block.Addr(0), filepath.Join(secrets, "edge-1-public.pem"), filepath.Join(secrets, "edge-1-public.key"))
	if err := os.WriteFile(n.Args[1], []byte(text), 0o600); err != nil {
		return n, err
	}
	if err := n.Start(); err != nil {
		return n, err
	}
	return n, n.Await(ctx, wait.Listening(block.Addr(0)))
}

func (n *nginx) close() {
	n.Kill()
	n.ports.Release()
}

// mirror saves all files that a session's playlists name, including keys.
func (b *bench) mirror(ctx context.Context, token, folder string) error {
	s, err := b.demo.Viewer().Open(ctx, b.demo.Edges[0], token, b.demo.Video)
	if err != nil {
		return err
	}
	return b.save(ctx, s, viewer.Master, folder, map[string]bool{})
}

// uri matches the URIs in a playlist's tags.
var uri = regexp.MustCompile(`URI="([^"]+)"`)

// save saves a file and, if it is a playlist, all files that it names.
func (b *bench) save(ctx context.Context, s viewer.Session, name, folder string, done map[string]bool) error {
	if done[name] {
		return nil
	}
	done[name] = true
	body, err := b.demo.Viewer().Fetch(ctx, s.URL(name))
	if err != nil {
		return err
	}
	to := filepath.Join(folder, name)
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(to, body, 0o644); err != nil {
		return err
	}
	if path.Ext(name) != ".m3u8" {
		return nil
	}
	names := viewer.URIs(body)
	for _, m := range uri.FindAllSubmatch(body, -1) {
		names = append(names, string(m[1]))
	}
	for _, next := range names {
		if err := b.save(ctx, s, path.Join(path.Dir(name), next), folder, done); err != nil {
			return err
		}
	}
	return nil
}
