package upload_test

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// process runs the test binary as an upload server that can be killed.
type process struct {
	cmd   *exec.Cmd
	lines *bufio.Scanner
	site
}

func spawn(t *testing.T, dir string) *process {
	t.Helper()
	tier.Slow(t)
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), serverEnv+"="+dir)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	p := &process{cmd: cmd, lines: bufio.NewScanner(out)}
	p.site = site{t: t, url: "http://" + p.wait("listening "), dir: dir}
	t.Cleanup(func() { _ = cmd.Process.Kill(); _ = cmd.Wait() })
	return p
}

// wait reads the server's output up to a line with this prefix and returns the rest of the line.
func (p *process) wait(prefix string) string {
	for p.lines.Scan() {
		if rest, is := strings.CutPrefix(p.lines.Text(), prefix); is {
			return rest
		}
	}
	return ""
}

// kill sends SIGKILL and waits.
func (p *process) kill() {
	p.t.Helper()
	if err := p.cmd.Process.Kill(); err != nil {
		p.t.Fatal(err)
	}
	_ = p.cmd.Wait() // reports the kill as an error
}

// grown waits until the upload's file is longer than n bytes.
func (p *process) grown(n int64) {
	p.t.Helper()
	tick, end := time.NewTicker(2*time.Millisecond), time.After(hang)
	defer tick.Stop()
	for {
		files, err := filepath.Glob(filepath.Join(p.dir, "*", "*"))
		if err != nil || len(files) != 1 {
			p.t.Fatalf("files %v, %v", files, err)
		}
		if st, err := os.Stat(files[0]); err == nil && st.Size() > n {
			return
		}
		select {
		case <-tick.C:
		case <-end:
			p.t.Fatalf("the file did not grow past %d", n)
		}
	}
}

func TestUploadSurvivesKill9InMidPatch(t *testing.T) {
	data := make([]byte, 3<<20)
	if _, err := rand.Read(data); err != nil {
		t.Fatal(err)
	}
	dir, up, acknowledged := t.TempDir(), "", 0
	for round := range 4 {
		p := spawn(t, dir)
		if up == "" {
			up = p.create(len(data))
		}
		offset, err := strconv.Atoi(p.offset(up))
		if err != nil || offset < acknowledged {
			t.Fatalf("round %d: offset %d, %v: %d bytes had been acknowledged", round, offset, err, acknowledged)
		}
		// One piece that is acknowledged, then one that is interrupted by the kill.
		piece := data[offset : offset+200_000]
		if res := p.do("PATCH", up, string(piece), "Upload-Offset", fmt.Sprint(offset)); res.StatusCode != 204 {
			t.Fatal(res.Status)
		}
		acknowledged = offset + len(piece)
		p.stalled(up, acknowledged, len(data)-acknowledged, string(data[acknowledged:acknowledged+300_000]))
		p.grown(int64(acknowledged))
		p.kill()
	}
	p := spawn(t, dir)
	offset, err := strconv.Atoi(p.offset(up))
	if err != nil || offset <= acknowledged {
		t.Fatalf("offset %d, %v", offset, err)
	}
	if res := p.do("PATCH", up, string(data[offset:]), "Upload-Offset", fmt.Sprint(offset)); res.StatusCode != 204 {
		t.Fatal(res.Status)
	}
	whole, err := os.ReadFile(p.wait("completed "))
	if err != nil || sha256.Sum256(whole) != sha256.Sum256(data) {
		t.Errorf("%d bytes that differ from those sent, %v", len(whole), err)
	}
}

func TestUnverifiedBytesDoNotSurviveKill9(t *testing.T) {
	dir := t.TempDir()
	p := spawn(t, dir)
	up := p.create(1 << 20)
	if res := p.do("PATCH", up, "sure", "Upload-Offset", "0"); res.StatusCode != 204 {
		t.Fatal(res.Status)
	}
	sum := sha256.Sum256([]byte("never sent"))
	junk := bytes.Repeat([]byte("?"), 500_000)
	req := fmt.Sprintf("PATCH %s HTTP/1.1\r\nHost: x\r\nTus-Resumable: 1.0.0\r\nContent-Type: application/offset+octet-stream\r\n"+
		"Upload-Offset: 4\r\nUpload-Checksum: sha256 %s\r\nContent-Length: 600000\r\n\r\n%s", up, b64(string(sum[:])), junk)
	p.raw(req)
	p.grown(4)
	p.kill()
	p = spawn(t, dir)
	if got := p.offset(up); got != "4" {
		t.Errorf("offset %s, want 4", got)
	}
	if res := p.do("PATCH", up, "more", "Upload-Offset", "4"); res.StatusCode != 204 {
		t.Error(res.Status)
	}
}
