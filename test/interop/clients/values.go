package clients

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
)

// Of returns the values of a demo. The ids of its chain and token are not among them, because many texts
// have such short numbers.
func Of(c *harness.Cluster) Values {
	v := Values{"origin": c.Origin, "video": c.Video, "contract": c.Contract, "pass": c.Pass, "data": c.Data}
	for _, w := range c.Wallets {
		v[w.Name] = w.Address
	}
	return v
}

// Sample writes the film that the demo publishes in recordings and replays, and returns its path.
func Sample(dir string) (string, error) {
	if err := os.WriteFile(filepath.Join(dir, "text.srt"), []byte("1\n00:00:01,000 --> 00:00:02,000\nText\n"), 0o600); err != nil {
		return "", err
	}
	cmd := exec.Command("ffmpeg", strings.Fields(`-v error -f lavfi -i testsrc2=size=160x90:duration=4 -f lavfi -i sine=duration=4
		-i text.srt -map 0 -map 1 -map 2 -map 2 -metadata:s:s:0 language=eng -metadata:s:s:1 language=spa -c:s mov_text -colorspace bt709 sample.mp4`)...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("ffmpeg: %w: %s", err, out)
	}
	return filepath.Join(dir, "sample.mp4"), nil
}

// Files writes the files that the commands name, and returns their paths.
func Files(dir string, v Values) (Values, error) {
	paths := Values{"film": filepath.Join(dir, "film.mp4"), "gate": filepath.Join(dir, "gate.json"), "wallets": filepath.Join(dir, "wallets.txt")}
	gate := fmt.Sprintf(`{"any":[{"erc721":{"chain":31337,"contract":%q}}]}`, v["contract"])
	if err := os.WriteFile(paths["gate"], []byte(gate), 0o600); err != nil {
		return nil, err
	}
	if err := os.WriteFile(paths["wallets"], []byte(v["alice"]+"\n"+v["bob"]+"\n"), 0o600); err != nil {
		return nil, err
	}
	out, err := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=size=160x90:duration=1:rate=10", "-pix_fmt", "yuv420p", paths["film"]).CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("ffmpeg: %w: %s", err, out)
	}
	return paths, nil
}
