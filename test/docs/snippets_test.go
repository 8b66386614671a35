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
	"docs/one-server.md":     {"chains[].rpc"}, // for a site without --chains
	"docs/proxies.md":        {"edge.addr", "edge.public_url", "edge.domains", "origin.addr", "origin.public_url"},
	"docs/shared-origins.md": {"roles"},
}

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
	must(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// generated returns the files that the commands write for the service, by command.
func generated(t *testing.T) map[string]string {
	chains := save(t, "- {id: 8453, rpc: [https://base.example]}\n")
	o := cli.NodeOptions{DataDir: t.TempDir(), Name: "origin-1", Region: "eu-west", Advertise: "127.0.0.1"}
	first, err := setup.Init(t.Context(), cli.InitOptions{NodeOptions: o, Chains: chains})
	must(t, err)

	o.DataDir = t.TempDir()
	o.Advertise = "192.0.2.1" // a site on loopback has other listeners
	site, err := setup.FilesIn(o.DataDir)
	must(t, err)
	c, err := site.SiteConfig(cli.SetupOptions{NodeOptions: o, Domain: "watch.example.org", Chains: chains})
	must(t, err)
	must(t, site.CreateSite(c, ""))

	files := map[string]string{}
	for command, path := range map[string]string{"cluster init": first.Config, "setup": site.Config} {
		text, err := os.ReadFile(path)
		must(t, err)
		files[command] = strings.ReplaceAll(string(text), filepath.Dir(path), "/var/lib/streamgate")
	}
	return files
}

// inserted puts the inner lines of a snippet's first section below that section's name in a file. It appends the rest.
func inserted(file, snippet string) string {
	m := regexp.MustCompile(`^(\w+:\n)((?: .*\n)+)`).FindStringSubmatch(snippet)
	if m == nil || !strings.Contains(file, "\n"+m[1]) {
		return file + snippet
	}
	return strings.Replace(file, "\n"+m[1], "\n"+m[0], 1) + snippet[len(m[0]):]
}

// checkSnippet loads each generated file with a snippet.
func (p page) checkSnippet(t *testing.T, s line, files map[string]string) {
	for command, file := range files {
		file = p.withoutReplaced(file, s.code)
		ways := map[string]string{"appended to": file + s.code}
		if command == "setup" && !strings.HasPrefix(s.code, "chains:") { // one list cannot have a chain twice
			ways["inserted into"] = inserted(file, s.code)
		}

		for way, text := range ways {
			if _, err := conf.Load(save(t, text), nil, nil); err != nil {
				t.Error(p.says(s, "%s the file of %s: %v", way, command, err))
			}
		}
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
	sponsoring := pages[slices.IndexFunc(pages, func(p page) bool { return p.path == "docs/sponsoring.md" })].snippets()[0].code
	presumed := map[string]string{ // what a page says that the file has already
		"docs/mail-server.md":                sponsoring,
		"docs/runbooks/change-paying-key.md": sponsoring,
		"docs/sponsoring.md":                 "chains: [{id: 1, rpc: [https://eth.example]}]\n",
	}

	found := 0
	for _, p := range pages {
		if !strings.HasPrefix(p.path, "docs/") || slices.Contains(helmPages, p.path) {
			continue
		}
		for _, s := range p.snippets() {
			found++
			s.code += presumed[p.path]
			p.checkSnippet(t, s, files)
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
