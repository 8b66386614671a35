package service

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const shown = `LoadState=loaded
Environment=A=1 "B=two \"words\""
ReadWritePaths=-/mnt/backups "/mnt/my films" /home/films
BindReadOnlyPaths=/srv/keys:/tmp/keys:rbind
StateDirectory=streamgate
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
`

func TestTheUnitHidesAndProtectsPaths(t *testing.T) {
	n := Node{User: User{UID: os.Geteuid()}, Unit: parseUnit(shown)}
	for p, want := range map[Path]string{
		{Name: "/root/paying.key"}:                      "ProtectHome",
		{Name: "/var/tmp/paying.key"}:                   "PrivateTmp",
		{Name: "/tmp/keys/paying.key"}:                  "",
		{Name: "/etc/paying.key"}:                       "",
		{Name: "/home/films", Use: WrittenFolder}:       "ProtectHome",
		{Name: "/mnt/backups2", Use: WrittenFolder}:     "add ReadWritePaths=/mnt/backups2 ",
		{Name: "/mnt/backups/site", Use: WrittenFolder}: "",
		{Name: "/mnt/my films", Use: WrittenFolder}:     "",
		{Name: StateDir + "/data", Use: DataFolder}:     "",
		{Name: "unit.go"}:                               "to mean /unit.go",
	} {
		got := ""
		for _, found := range n.check(p) {
			if !strings.HasPrefix(found.Says, "the user") { // that depends on who runs the test
				got += found.Says + found.Fix
			}
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q", p.Name, got, want)
		}
	}
}

func TestVariablesComeFromTheUnitAndThenItsFiles(t *testing.T) {
	file := filepath.Join(t.TempDir(), "variables")
	if err := os.WriteFile(file, []byte("#C=0\nA = 'x y'\r\nD=a\\\nb\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	got, err := parseUnit(shown + "EnvironmentFiles=/missing (ignore_errors=yes)\nEnvironmentFiles=" + file + " (ignore_errors=no)\n").Environ()
	if want := []string{"A=1", `B=two "words"`, "A=x y", "D=ab"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}
