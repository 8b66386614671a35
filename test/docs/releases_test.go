package docs

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheManualTheChartAndTheRecordingAgreeWithTheListOfReleases(t *testing.T) {
	read := func(path string) string {
		t.Helper()
		text, err := os.ReadFile(filepath.Join(root, path))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	wantLines := func(path, lines string) {
		t.Helper()
		if !strings.Contains(read(path), "\n"+lines+"\n") {
			t.Errorf("%s disagrees with deploy/releases.txt: want\n%s", path, lines)
		}
	}

	var previous string
	var rows string // newest first
	for entry := range strings.Lines(read("deploy/releases.txt")) {
		if strings.HasPrefix(entry, "#") {
			continue
		}
		version, commit, _ := strings.Cut(strings.TrimSpace(entry), " ")
		name := strings.TrimSuffix(version, ".0")

		if commit == "unreleased" {
			wantLines("deploy/helm/streamgate/Chart.yaml", fmt.Sprintf("version: %s\nappVersion: %q", version, version))
			// The release's own commit no longer calls it unreleased.
			if !strings.Contains(read("CHANGELOG.md"), "\n## "+name+"\n") {
				wantLines("CHANGELOG.md", "## "+name+" (unreleased)")
			}
			continue
		}

		wantLines("CHANGELOG.md", "## "+name)
		previous = name
		rows = fmt.Sprintf("| %s | `%.8s` |\n", name, commit) + rows
	}
	wantLines("docs/upgrading.md", "| release | commit |\n|---|---|\n"+rows)

	if read("test/interop/clients/testdata/"+previous+".json") == "" {
		t.Errorf("the recording of release %s is empty", previous)
	}
}
