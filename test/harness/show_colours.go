package harness

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// RedThenGreen is Camera with a picture that is red for some seconds, and green from then on.
func RedThenGreen(size string, redSeconds int, more ...string) []string {
	paint := fmt.Sprintf("drawbox=color=red:t=fill,drawbox=color=lime:t=fill:enable='gte(t,%d)'", redSeconds)
	return Camera(size, append([]string{"-vf", paint}, more...)...)
}

// CountColours plays an address or a file with ffmpeg from its first segment, and counts the frames of RedThenGreen.
func CountColours(ctx context.Context, input string, options ...string) (red, green int, err error) {
	ctx, cancel := context.WithTimeout(ctx, wait.HangBound)
	defer cancel()
	args := []string{"-nostdin", "-v", "error"}
	if strings.Contains(input, ".m3u8") {
		args = append(args, "-live_start_index", "0")
	}
	args = append(append(args, "-i", input), options...)
	args = append(args, strings.Fields("-an -vf scale=1:1 -fps_mode passthrough -pix_fmt rgb24 -f rawvideo -")...)
	var said strings.Builder
	cmd := exec.CommandContext(ctx, "ffmpeg", args...)
	cmd.Stderr = &said
	pixels, err := cmd.Output()
	if err != nil {
		return 0, 0, fmt.Errorf("ffmpeg: %w: %.2000s", err, &said)
	}
	for pixel := range slices.Chunk(pixels, 3) {
		if pixel[0] > pixel[1] {
			red++
		} else {
			green++
		}
	}
	return red, green, nil
}
