package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// recipe describes a recording and the expected result.
type recipe struct {
	name string
	// args are ffmpeg's arguments without the output. @name is the file of another recipe,
	// @name+name a list of several for the concat demuxer.
	args string
	// then modifies the file's bytes.
	then    func([]byte) []byte
	part    bool // only used by other recipes
	telling bool // included in -short
	want    want
}

// generator makes each recording once and caches it.
type generator struct {
	dir     string
	recipes []recipe
}

func (g *generator) make(ctx context.Context, name string) (string, error) {
	for _, r := range g.recipes {
		if r.name == name {
			return g.generate(ctx, r)
		}
	}
	return "", fmt.Errorf("no recipe %q", name)
}

func (g *generator) generate(ctx context.Context, r recipe) (string, error) {
	args := strings.Fields(r.args)
	for i, a := range args {
		of, ok := strings.CutPrefix(a, "@")
		if !ok {
			continue
		}
		var err error
		if args[i], err = g.parts(ctx, strings.Split(of, "+")); err != nil {
			return "", err
		}
	}
	// The directory's name depends on the recipe. Recipes that modify bytes are always repeated.
	sum := sha256.Sum256([]byte(strings.Join(args, "\x00")))
	dir := filepath.Join(g.dir, hex.EncodeToString(sum[:6]))
	path := filepath.Join(dir, r.name)
	if _, err := os.Stat(path); err == nil && r.then == nil {
		return path, nil
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	if len(args) > 0 {
		making := filepath.Join(dir, "new-"+r.name)
		line := append([]string{"-hide_banner", "-nostdin", "-v", "error", "-y"}, append(args, making)...)
		if out, err := exec.CommandContext(ctx, "ffmpeg", line...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("making %s: %w: %s", r.name, err, out)
		}
		if err := os.Rename(making, path); err != nil {
			return "", err
		}
	}
	if r.then == nil {
		return path, nil
	}
	b, err := os.ReadFile(path)
	if err != nil && len(args) > 0 {
		return "", err
	}
	return path, os.WriteFile(path, r.then(b), 0o644)
}

// parts returns the path of a recording, or of a list of several.
func (g *generator) parts(ctx context.Context, names []string) (string, error) {
	var list strings.Builder
	for _, name := range names {
		path, err := g.make(ctx, name)
		if err != nil || len(names) == 1 {
			return path, err
		}
		fmt.Fprintf(&list, "file '%s'\n", path)
	}
	path := filepath.Join(g.dir, strings.Join(names, "+")+".txt")
	return path, os.WriteFile(path, []byte(list.String()), 0o644)
}
