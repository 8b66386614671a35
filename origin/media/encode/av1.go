package encode

import (
	"bytes"
	"context"
	"regexp"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// svtAV1 selects the encoder. Each rendition has its own, and with more than one processor each (lp) they would need
// several times the memory.
func svtAV1() []string {
	return []string{"-c:v", "libsvtav1", "-preset", "9", "-svtav1-params", "lp=1"}
}

var svtVersion = regexp.MustCompile(`SVT-AV1\S* Encoder Lib (\S{1,40})`)

// AV1Encoder encodes a frame, and returns the encoder's name and version. A ladder can only have chunks of one version.
// Unsupported means that ffmpeg lacks the encoder.
func AV1Encoder(ctx context.Context, box Runner) (string, error) {
	const op = "origin/media/encode.AV1Encoder"
	var said bytes.Buffer
	err := box.Run(ctx, sandbox.Job{Tool: sandbox.FFmpeg, Stderr: &said,
		Args: strings.Fields("-nostdin -v error -f lavfi -i color=s=64x64 -frames:v 1 -c:v libsvtav1 -f null -")})
	switch {
	case strings.Contains(said.String(), "Unknown encoder"):
		return "", fault.New(op, fault.Unsupported, "ffmpeg was built without the AV1 encoder libsvtav1")
	case err != nil:
		return "", fault.Wrap(op, err)
	}
	if version := svtVersion.FindStringSubmatch(said.String()); version != nil {
		return "SVT-AV1 " + version[1], nil
	}
	return "SVT-AV1", nil
}
