// Package s3test runs a real S3 server for tests, on a reserved port of loopback or on a machine of package netlab. Fake is a
// bucket in memory, for tests that must run without that server.
package s3test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// Server is a running server. It keeps every bucket in a folder.
type Server struct {
	URL         string // http://127.0.0.1:PORT
	machine     netlab.Host
	Credentials string // file with its access key, for objects.Config
	dir         string
	versions    string // folder for old versions
	port        int
	program     string
	cmd         *exec.Cmd
	log         bytes.Buffer
	buckets     int
}

// Start starts a new server, which stops at the end of the test. S3_SERVER names the program, which
// test/harness/s3test/install.sh installs and prints. Without it the test is skipped.
func Start(t testing.TB) *Server {
	t.Helper()
	return StartOn(t, netlab.Loopback)
}

// StartOn is Start on a machine of the test.
func StartOn(t testing.TB, m netlab.Host) *Server {
	t.Helper()
	s := &Server{machine: m, dir: t.TempDir(), versions: t.TempDir(), program: os.Getenv("S3_SERVER")}
	if s.program == "" {
		t.Skip("run it with make test-objects, or set S3_SERVER to the output of test/harness/s3test/install.sh")
	}
	s.Credentials = writeCredentials(t)
	s.port = ports.For(t).Base
	s.URL = fmt.Sprintf("http://%s:%d", m.Addr, s.port)
	t.Cleanup(s.Stop)
	s.Run(t)
	return s
}

// The access key of Server and Fake.
const accessKey, secretKey = "test", "test-secret"

func writeCredentials(t testing.TB) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "credentials")
	if err := os.WriteFile(file, []byte("[default]\naws_access_key_id = "+accessKey+"\naws_secret_access_key = "+secretKey+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// Bucket creates an empty bucket and returns its address for objects.Config.
func (s *Server) Bucket(t testing.TB) string {
	t.Helper()
	s.buckets++
	name := fmt.Sprintf("bucket-%d", s.buckets)
	if err := os.Mkdir(filepath.Join(s.dir, name), 0o755); err != nil {
		t.Fatal(err)
	}
	return "s3://" + name + "/prefix?endpoint=" + s.URL
}

// Run starts the server again after Stop, and waits until it answers.
func (s *Server) Run(t testing.TB) {
	t.Helper()
	s.log.Reset()
	s.cmd = exec.Command(s.program, "--port", fmt.Sprintf("%s:%d", s.machine.Addr, s.port), "posix", "--versioning-dir", s.versions, s.dir)
	s.cmd.Env = append(os.Environ(), "ROOT_ACCESS_KEY="+accessKey, "ROOT_SECRET_KEY="+secretKey)
	s.cmd.Stdout, s.cmd.Stderr = &s.log, &s.log
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := s.machine.Start(s.cmd); err != nil {
		t.Fatal(err)
	}
	err := wait.For(context.Background(), "the S3 server starts", func(context.Context) error {
		r, err := http.Get(s.URL)
		if err != nil {
			return err
		}
		return r.Body.Close()
	})
	if err != nil {
		s.Stop()
		t.Fatalf("%v\n%s", err, &s.log)
	}
}

// Stop ends the server without a warning.
func (s *Server) Stop() {
	if s.cmd != nil {
		_ = s.cmd.Process.Kill()
		_ = s.cmd.Wait() // a killed server ends with an error
		s.cmd = nil
	}
}
