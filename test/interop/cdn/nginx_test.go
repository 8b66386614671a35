package cdn

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// startNginx runs the manual's configuration at addr, before the demo's last edge, and returns its access log.
// Each line there has the cache status and the URI.
func startNginx(t *testing.T, demo *harness.Cluster, addr string) (accessLog string) {
	t.Helper()
	manual, err := os.ReadFile("../../../docs/cdn.md")
	if err != nil {
		t.Fatal(err)
	}
	_, site, _ := strings.Cut(string(manual), "```nginx\n")
	site, _, _ = strings.Cut(site, "```")
	var certificate harness.Settings
	demo.Configure(t, "edge-1", func(s harness.Settings) { certificate = s.Section("edge").Section("tls") })
	dir := t.TempDir()
	edge := strings.Replace(strings.TrimPrefix(demo.Edges[len(demo.Edges)-1], "https://"), "localhost", "127.0.0.1", 1)
	site = strings.NewReplacer("/var/cache/nginx", dir, "edge-1.example.org:443", edge, "edge-1.example.org", "localhost", "listen 443", "listen "+addr,
		"/etc/ssl/cdn.pem", certificate["cert"].(string), "/etc/ssl/cdn.key", certificate["key"].(string), "/etc/ssl/certs/ca-certificates.crt", demo.CA).Replace(site)
	if strings.Contains(site, "example.org") {
		t.Fatalf("the configuration names a host that the test does not run:\n%s", site)
	}
	config := fmt.Sprintf(`daemon off; master_process off; pid %[1]s/pid; error_log stderr; events {}
http {
log_format cache '$upstream_cache_status $request_uri'; access_log %[1]s/access.log cache;
client_body_temp_path %[1]s/body; proxy_temp_path %[1]s/proxy; fastcgi_temp_path %[1]s/fastcgi; uwsgi_temp_path %[1]s/uwsgi; scgi_temp_path %[1]s/scgi;
%[2]s}`, dir, site)
	file := filepath.Join(dir, "nginx.conf")
	if err := os.WriteFile(file, []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	program, err := exec.LookPath("nginx")
	if err != nil {
		program = "/usr/sbin/nginx" // not in the PATH of ordinary users
	}
	nginx, err := harness.Program{Path: program}.Start(filepath.Join(dir, "nginx.log"), "-e", "stderr", "-c", file)
	if err != nil {
		t.Fatalf("%v: install nginx", err)
	}
	nginx.StopAtEnd(t)
	if err := nginx.Await(t.Context(), wait.Listening(addr)); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, "access.log")
}
