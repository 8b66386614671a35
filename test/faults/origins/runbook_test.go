package origins

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var shellBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")

// systemctl stops or starts all origins.
func (p *pair) systemctl(verb string) {
	p.t.Helper()
	for _, n := range p.origins {
		if verb == "stop" {
			p.require(n.Stop())
		} else {
			p.require(n.Start())
		}
	}
}

// shell runs a command as on an origin, with the deployment's directory in place of /etc/streamgate.
func (p *pair) shell(line string, env ...string) string {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), "bash", "-ec", `streamgate() { "$BIN" "$@" --config origin-1.yaml; }; `+strings.ReplaceAll(line, "/etc/streamgate", p.Data))
	cmd.Dir, cmd.Env = p.Data, append(append(os.Environ(), "BIN="+p.Bin), env...)
	out, err := cmd.CombinedOutput()
	p.t.Logf("$ %s\n%s", line, out)
	p.require(err)
	return string(out)
}

// follow runs the commands in a section of the runbook, and returns what they print.
func (p *pair) follow(heading string, env ...string) (out string) {
	p.t.Helper()
	root, err := harness.Root()
	p.require(err)
	page, err := os.ReadFile(filepath.Join(root, "docs", "runbooks", "older-database.md"))
	p.require(err)
	_, section, found := strings.Cut(string(page), "\n## "+heading+"\n")
	if section, _, _ = strings.Cut(section, "\n## "); !found {
		p.t.Fatalf("the runbook has no section %q", heading)
	}
	for _, block := range shellBlock.FindAllStringSubmatch(section, -1) {
		for line := range strings.Lines(strings.TrimSpace(block[1])) {
			if words := strings.Fields(line); words[0] == "systemctl" {
				p.systemctl(words[1])
			} else {
				out += p.shell(strings.TrimSpace(line), env...)
			}
		}
	}
	return out
}

func TestStaleCopyIsRefusedUntilItIsAdopted(t *testing.T) {
	server := startPrimary(t)
	p := startPair(t, server, server.URL)
	old, deleted := p.add(), p.add()
	p.shell(`pg_dump --format custom --file streamgate.dump "$URL"`, "URL="+server.URL)
	p.require(p.Creator(t).Call(t.Context(), "DELETE", "/v1/videos/"+string(deleted)+"?permanently=true", nil, nil))
	p.require(p.SetGate(t.Context(), old, []byte(closedGate)))
	p.logs(p.origins[0], "change made")
	newer, blocks := p.add(), p.blocks()
	current := map[model.VideoID]int{old: signIn, deleted: gone, newer: plays}

	p.systemctl("stop")
	mistake := server.Database(t)
	p.shell(`pg_restore --dbname "$URL" streamgate.dump`, "URL="+mistake)
	p.useDatabase(mistake)
	ctx, cancel := context.WithTimeout(t.Context(), wait.HangBound)
	defer cancel()
	if _, log, err := p.origins[0].Program.Run(ctx, p.origins[0].Args...); err == nil || !strings.Contains(log, "the database is behind the content") {
		t.Fatalf("an origin on the copy: %v\n%s", err, log)
	}
	p.useDatabase(server.URL)
	p.systemctl("start")
	p.awaitHold(false)
	p.agree(current)

	if out := p.follow("Bring back an older database", "OLDER="+server.Database(t)); !strings.Contains(out, "database: behind") {
		t.Error("the status does not say that the database is behind")
	}
	p.awaitHold(true)
	p.agree(map[model.VideoID]int{old: plays, deleted: plays, newer: gone})

	p.follow("Go back to the newer database")
	p.awaitHold(true)
	p.agree(current)

	if out := p.follow("End the deletion hold"); !strings.Contains(out, "does not know 0") {
		t.Error("the newer database does not know all content")
	}
	p.awaitHold(false)
	p.stillHas(blocks)
}
