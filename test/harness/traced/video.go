// Package traced makes traced videos and leaked copies of them, with the real encoder and without a cluster.
package traced

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/media/variant"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/detect"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/media/sandbox"
)

// Video is a traced video whose blobs are files in a folder, and whose keys follow from their window.
type Video struct {
	Manifest *model.Manifest
	Dir      string
	Box      *sandbox.Box
	Prober   *probe.Prober
}

// New returns a video without a file. The program must call sandbox.Enter.
func New(ctx context.Context, dir string) (v *Video, err error) {
	v = &Video{Dir: dir}
	if v.Box, err = sandbox.New(ctx, sandbox.NewMetrics(nil)); err != nil {
		return nil, err
	}
	v.Prober, err = probe.New(probe.Config{}, v.Box)
	return v, err
}

// Package takes a file through the steps of an upload.
func (v *Video) Package(ctx context.Context, file string, cfg ladder.Config) error {
	source, err := v.Prober.Run(ctx, file)
	if err != nil {
		return err
	}
	cfg.Traced = true
	plan, err := ladder.Plan(source, cfg)
	if err != nil {
		return err
	}
	encoder, err := encode.New(encode.Config{Threads: 1}, v.Box)
	if err != nil {
		return err
	}
	chunks := filepath.Join(v.Dir, "chunks")
	defer os.RemoveAll(chunks)
	var runs errgroup.Group
	runs.SetLimit(runtime.NumCPU())
	for _, c := range plan.Chunks {
		runs.Go(func() error {
			return encoder.RunChunk(ctx, encode.Job{Source: file, Dir: chunks, Plan: plan, Chunk: c}, nil)
		})
	}
	if err := runs.Wait(); err != nil {
		return err
	}
	tracks, err := encode.Open(plan, chunks)
	if err != nil {
		return err
	}
	v.Manifest, err = pack.Packer{Blobs: v, Keys: v}.Pack(ctx, pack.Job{Video: "traced", Plan: plan, Tracks: tracks,
		Sprites: encode.Sprites(plan, chunks, model.VariantA), SpritesB: encode.Sprites(plan, chunks, model.VariantB)})
	return err
}

// PutBlob implements pack.Blobs.
func (v *Video) PutBlob(_ context.Context, r io.Reader) (model.Blob, error) {
	data, err := io.ReadAll(r)
	if err != nil {
		return model.Blob{}, err
	}
	sum := sha256.Sum256(data)
	b := model.Blob{CID: hex.EncodeToString(sum[:]), Size: int64(len(data))}
	return b, os.WriteFile(filepath.Join(v.Dir, b.CID), data, 0o600)
}

// PutTree implements pack.Blobs.
func (*Video) PutTree(context.Context, map[string]model.Blob) (string, error) { return "root", nil }

// Block implements pack.Blocks.
func (v *Video) Block(_ context.Context, cid string) ([]byte, error) {
	return os.ReadFile(filepath.Join(v.Dir, cid))
}

// Make implements pack.Keys.
func (*Video) Make(context.Context, model.VideoID, int) error { return nil }

// Key implements pack.Keys.
func (*Video) Key(_ context.Context, _ model.VideoID, window int) ([crypt.KeyBytes]byte, error) {
	return keyOf(window), nil
}

func keyOf(window int) [crypt.KeyBytes]byte {
	sum := sha256.Sum256(fmt.Append(nil, window))
	return [crypt.KeyBytes]byte(sum[:])
}

// Secret returns that of a key window. It never fails.
func Secret(window int) (variant.Window, error) { return variant.Of(keyOf(window)), nil }

// Gets returns the variant that a wallet gets in a window.
func Gets(wallet model.Wallet, window int) model.Variant {
	return variant.ViewerOf(wallet).Gets(variant.Of(keyOf(window)))
}

// Save writes the largest rendition to an MP4 file, as a wallet gets it.
func (v *Video) Save(ctx context.Context, wallet model.Wallet, path string) error {
	top := v.Manifest.Renditions[0]
	file, err := v.Block(ctx, top.Init.CID)
	if err != nil {
		return err
	}
	for n, s := range top.Segments {
		plain, err := pack.DecryptedVariant(ctx, v.Manifest, s, n, Gets(wallet, s.Window), v, v)
		if err != nil {
			return err
		}
		file = append(file, plain...)
	}
	return os.WriteFile(path, file, 0o600)
}

// Detector returns one for this video.
func (v *Video) Detector() detect.Detector {
	return detect.Detector{Sandbox: v.Box, Keys: v, Blocks: v}
}

// Read probes a copy and reads its bits.
func (v *Video) Read(ctx context.Context, path string) ([]detect.Window, error) {
	source, err := v.Prober.Run(ctx, path)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(v.Dir, "copy-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	frames, err := v.Detector().Decode(ctx, detect.Copy{Path: path, Source: source, Dir: dir}, func(float64) {})
	if err != nil {
		return nil, err
	}
	defer frames.Close()
	return v.Detector().Read(ctx, v.Manifest, frames, func(float64) {})
}
