package doctor

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
)

func TestMissingBBRIsAWarningWithItsFix(t *testing.T) {
	for probed, says := range map[error]string{nil: "allows BBR", syscall.ENOENT: "not loaded", syscall.EPERM: "CAP_NET_ADMIN"} {
		f, missing := checkBBR(probed), probed != nil
		if !f.OK || f.Warning != missing || !strings.Contains(f.Says, says) || strings.Contains(f.Fix, "modprobe tcp_bbr") != missing {
			t.Errorf("%v: %+v", probed, f)
		}
	}
}

// The list belongs to the whole machine, so the unit's command gets a file in its place.
func TestPackagesAddBBRToWhatIsAllowed(t *testing.T) {
	unit, err := os.ReadFile("../../deploy/systemd/streamgate-bbr.service")
	if err != nil {
		t.Fatal(err)
	}
	script := strings.ReplaceAll(regexp.MustCompile(`sh -c '(.*)'`).FindStringSubmatch(string(unit))[1], "$$", "$")
	list := filepath.Join(t.TempDir(), "allowed")
	if err := os.WriteFile(list, []byte("reno cubic dctcp\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, loads := range []string{"tcp_bbr\n", ""} {
		cmd := exec.Command("sh", "-c", `modprobe() { echo "$1"; }; `+script+`; cat "$ALLOWED"`)
		cmd.Env = append(os.Environ(), "ALLOWED="+list)
		if out, err := cmd.CombinedOutput(); err != nil || string(out) != loads+"reno cubic dctcp bbr\n" {
			t.Errorf("%q, %v", out, err)
		}
	}
}

func TestBuildWithoutBBRIsAWarningUnlessRenoIsWanted(t *testing.T) {
	for _, c := range []struct {
		built, wanted, says string
		warns               bool
	}{
		{"bbr", "", "BBR", false}, {"bbr", "bbr", "BBR", false}, {"bbr", "reno", "Reno", false},
		{"reno", "", "Reno", true}, {"reno", "bbr", "Reno", true}, {"reno", "reno", "Reno", false},
	} {
		f := checkHTTP3Congestion(c.built, c.wanted)
		if !f.OK || f.Warning != c.warns || !strings.HasPrefix(f.Says, c.says) || strings.Contains(f.Fix, "make install") != c.warns {
			t.Errorf("%+v: %+v", c, f)
		}
	}
}
