package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const peerPage = `<!doctype html>
<link rel="icon" href="data:,">
<video autoplay controls playsinline style="width: 100%"></video>
<script src="hls.js"></script>
<script>
  const hls = new Hls();
  hls.loadSource('master.m3u8');
  hls.attachMedia(document.querySelector('video'));
</script>
`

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
	gzip_static on;
	types {
		text/html html;
		text/javascript js;
		application/vnd.apple.mpegurl m3u8;
		video/mp4 mp4 m4s;
	}
	server {
		listen %s ssl;
		http2 on;
		ssl_certificate %s;
		ssl_certificate_key %s;
		root .;
	}
}
`

// serve puts a file into nginx's folder.
func (b *bench) serve(name string, body []byte) error {
	path := filepath.Join(b.Path("nginx"), name)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, body, 0o600)
}

// startNginx serves the peer's page from the edge's host. The process ends with the namespace.
func (b *bench) startNginx(ctx context.Context) error {
	script, err := exec.CommandContext(ctx, "gzip", "-9", "-c", "web/node_modules/hls.js/dist/hls.min.js").Output()
	if err != nil {
		return fmt.Errorf("compress hls.js: %w", err)
	}
	addr, err := b.Addr(b.EdgeHost)
	if err != nil {
		return err
	}
	b.peerURL = "https://" + addr + "/"

	pair := b.Edge.Config.Edge.TLS
	conf := fmt.Appendf(nil, nginxConf, addr, pair.Cert, pair.Key)
	for name, body := range map[string][]byte{"index.html": []byte(peerPage), "hls.js.gz": script, "nginx.conf": conf} {
		if err := b.serve(name, body); err != nil {
			return err
		}
	}

	program := harness.Program{Path: b.nginx, Host: b.EdgeHost}
	nginx, err := program.Start(filepath.Join(b.Logs, "nginx.log"), "-p", b.Path("nginx"), "-c", "nginx.conf")
	if err != nil {
		return err
	}
	return nginx.Await(ctx, wait.Listening(addr))
}
