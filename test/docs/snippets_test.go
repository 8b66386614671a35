package docs

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/node/setup"
)

// helmPages show values of charts, not settings.
var helmPages = []string{"docs/kubernetes.md", "docs/workers.md"}

// replaced has the settings whose generated values a page tells its readers to replace.
var replaced = map[string][]string{
	"docs/chains.md":         {"chains[].rpc"},
	"docs/proxies.md":        {"edge.addr", "edge.public_url", "edge.domains", "origin.addr", "origin.public_url"},
	"docs/shared-origins.md": {"roles"},
}

// afterSponsoring are the pages for an origin that has the snippet of docs/sponsoring.md.
var afterSponsoring = []string{"docs/mail.md", "docs/runbooks/change-paying-key.md"}

var conflict = regexp.MustCompile(`(\S+) has a different value in line (\d+)`)

// snippets returns a page's YAML blocks as a reader copies them, without the indentation of a list.
func (p page) snippets() (all []line) {
	indent := ""
	for i, l := range p.lines {
		if l.language != "yaml" {
			continue
		}
		if p.lines[i-1].language == "" {
			indent = l.code[:indentation(l.code)]
			all = append(all, line{number: l.number})
		}
		all[len(all)-1].code += strings.TrimPrefix(l.code, indent) + "\n"
	}
	return all
}

func indentation(text string) int { return len(text) - len(strings.TrimLeft(text, " ")) }

func save(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "streamgate.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// generated returns the files that the commands write for the service, by command.
func generated(t *testing.T) map[string]string {
	chains := save(t, "- {id: 8453, rpc: [https://base.example]}\n- {id: 1, rpc: [https://eth.example]}\n")
	read := func(n cli.NewNode, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(n.Config)
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(string(text), filepath.Dir(n.Config), "/var/lib/streamgate")
	}

	first := cli.NodeOptions{DataDir: t.TempDir(), Name: "origin-1", Region: "eu-west", Advertise: "127.0.0.1", Ports: 21000}
	return map[string]string{
		"cluster init": read(setup.Init(t.Context(), cli.InitOptions{NodeOptions: first, Chains: chains})),
	}
}

// withoutReplaced removes the generated settings that a page replaces, from the lines that the error names.
func (p page) withoutReplaced(file, snippet string) string {
	lines := strings.Split(file, "\n")
	says := fmt.Sprint(conf.Parse([]byte(file+snippet), &conf.Config{}))
	for _, m := range conflict.FindAllStringSubmatch(says, -1) {
		if !slices.Contains(replaced[p.path], m[1]) {
			continue
		}
		number, _ := strconv.Atoi(m[2])
		for i := number; indentation(lines[i]) > indentation(lines[number-1]); i++ {
			lines[i] = ""
		}
		lines[number-1] = ""
	}
	return strings.Join(lines, "\n")
}

func TestSnippetsFitTheGeneratedFiles(t *testing.T) {
	files, pages := generated(t), manual(t)
	sponsoring := pages[slices.IndexFunc(pages, func(p page) bool { return p.path == "docs/sponsoring.md" })]

	found := 0
	for _, p := range pages {
		if !strings.HasPrefix(p.path, "docs/") || slices.Contains(helmPages, p.path) {
			continue
		}
		for _, s := range p.snippets() {
			found++
			if slices.Contains(afterSponsoring, p.path) {
				s.code += sponsoring.snippets()[0].code
			}
			for command, file := range files {
				file = p.withoutReplaced(file, s.code)
				if _, err := conf.Load(save(t, file+s.code), nil, nil); err != nil {
					t.Error(p.says(s, "appended to the file of %s: %v", command, err))
				}
			}
		}
	}

	if found < 14 {
		t.Errorf("found only %d snippets", found)
	}
}

func TestStagedUpgradesAreTurnedOnWithAnyIndentation(t *testing.T) {
	text, err := os.ReadFile(root + "/docs/deploy.md")
	script := regexp.MustCompile(`sed -i '(.*staged_upgrades.*)'`).FindSubmatch(text)
	if script == nil {
		t.Fatalf("found no command: %v", err)
	}

	for command, file := range generated(t) {
		path := save(t, file)
		out, err := exec.CommandContext(t.Context(), "sed", "-i", string(script[1]), path).CombinedOutput()
		if err != nil || !load(t, path).Node.StagedUpgrades {
			t.Errorf("after %s: %v: %s", command, err, out)
		}
	}
}
