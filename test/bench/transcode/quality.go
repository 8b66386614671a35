package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// rung is one video rendition as somebody made it.
type rung struct {
	name       string
	bytes      int64
	psnr, ssim float64 // of all planes together, against the scaled source
}

// toBT709 returns the filter that converts a source to the colour matrix of an origin's renditions, with a comma in front.
// PSNR compares stored values, so it would count the same colour in another matrix as an error.
func toBT709(src model.Source) string {
	if src.Matrix == "bt709" {
		return ""
	}
	return ",colorspace=fast=1:ispace=" + src.Matrix + ":iprimaries=bt709:itrc=bt709:irange=tv:all=bt709:range=tv"
}

// rungs joins the segments of each video rendition and compares them with the source. Colours is a filter for the source,
// such as toBT709's, or empty. Segments returns the files of a rendition: the init segment first, then the others in order.
func rungs(ctx context.Context, s source, file, work string, p model.Plan, colours string, segments func(name string) ([]string, error)) ([]rung, error) {
	var out []rung
	var graph []string
	rate := fmt.Sprintf("%d/%d", p.Source.FrameNum, p.Source.FrameDen)
	// The lecture repeats its first minutes, so these are enough.
	length := strconv.Itoa(int(s.block.Seconds()))
	args := []string{"-hide_banner", "-nostdin", "-nostats", "-t", length, "-i", file}
	for _, r := range p.Renditions {
		if r.Kind != model.VideoRendition {
			continue
		}
		parts, err := segments(r.Name)
		if err != nil {
			return nil, err
		}
		whole := filepath.Join(work, r.Name+".mp4")
		defer os.Remove(whole)
		size, err := join(whole, parts)
		if err != nil {
			return nil, err
		}
		out = append(out, rung{name: r.Name, bytes: size})
		args = append(args, "-t", length, "-i", whole)
		// Frames are compared by number: players and ffmpeg disagree about when a file with delayed frames starts.
		graph = append(graph, fmt.Sprintf("[0:V:%[1]d]fps=%[2]s,format=yuv420p%[7]s,scale=%[3]d:%[4]d,settb=1/(%[2]s),setpts=N,split[a%[5]d][b%[5]d];[%[5]d:v]settb=1/(%[2]s),setpts=N,split[c%[5]d][d%[5]d];"+
			"[c%[5]d][a%[5]d]psnr@%[6]s=shortest=1;[d%[5]d][b%[5]d]ssim@%[6]s=shortest=1", p.Source.Picture, rate, r.Width, r.Height, len(out), r.Name, colours))
	}
	cmd := exec.CommandContext(ctx, "ffmpeg", append(args, "-filter_complex", strings.Join(graph, ";"), "-f", "null", "-")...)
	said, err := cmd.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("comparing with the source: %w: %s", err, said)
	}
	return out, measured(out, string(said))
}

// join writes files one after the other into a new one, and returns the size without the first.
func join(to string, parts []string) (int64, error) {
	f, err := os.Create(to)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	var size int64
	for i, part := range parts {
		b, err := os.ReadFile(part)
		if err != nil {
			return 0, err
		}
		if _, err := f.Write(b); err != nil {
			return 0, err
		}
		if i > 0 {
			size += int64(len(b))
		}
	}
	return size, f.Close()
}

// verdict is the line with which the filters psnr and ssim end.
var verdict = regexp.MustCompile(`(?m)^\[(psnr|ssim)@(\S+) @ .*\b(?:average|All):([0-9.]+|inf)`)

// measured fills in the results that ffmpeg printed.
func measured(all []rung, said string) error {
	found := 0
	for _, m := range verdict.FindAllStringSubmatch(said, -1) {
		i := slices.IndexFunc(all, func(r rung) bool { return r.name == m[2] })
		v, err := strconv.ParseFloat(m[3], 64)
		if i < 0 || err != nil {
			continue
		}
		found++
		if m[1] == "psnr" {
			all[i].psnr = v
		} else {
			all[i].ssim = v
		}
	}
	if found != 2*len(all) {
		return fmt.Errorf("ffmpeg printed %d results for %d renditions: %s", found, len(all), said)
	}
	return nil
}

// printRungs prints the renditions of both side by side.
func printRungs(length time.Duration, ours, alone []rung) {
	fmt.Printf("\n%-10s %12s %12s %8s %10s %10s %10s %10s\n", "rendition", "kbit/s", "one ffmpeg", "ratio", "PSNR, dB", "one ffmpeg", "SSIM", "one ffmpeg")
	for i, o := range ours {
		a := alone[i]
		kbits := func(r rung) float64 { return float64(r.bytes) * 8 / 1000 / length.Seconds() }
		fmt.Printf("%-10s %12.0f %12.0f %8.3f %10.2f %10.2f %10.4f %10.4f\n", o.name, kbits(o), kbits(a), kbits(o)/kbits(a), o.psnr, a.psnr, o.ssim, a.ssim)
	}
	fmt.Println()
}
