// Package trialvideo has the video that edges serve in trials: two seconds of a test pattern, in two CMAF segments.
//
// A node of one release plays it at an edge of another and compares the bytes, so its files and keys must never
// change. The keys are no secret: they open nothing else.
package trialvideo

import (
	"crypto/sha256"
	"embed"
	"encoding/base32"
	"fmt"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// ID names the video in requests that have Header. It is in no catalog.
	ID model.VideoID = "trial"
	// Header has the pass of a play in a request. In a response, it shows that the edge accepted the pass.
	Header = "Streamgate-Trial"
	// Actor is the name of the actor on edges that issues passes.
	Actor = "trial-play"
	// Segments is the number of segments. Each has its own key.
	Segments = 2

	rendition = "72p"
	codecs    = "avc1.42c00a"
	bandwidth = 42_000 // bits a second
)

//go:embed init.mp4 0.m4s 1.m4s
var files embed.FS

func file(name string) []byte {
	b, err := files.ReadFile(name)
	if err != nil {
		panic(err) // a bug: the video has no such segment
	}
	return b
}

// Init returns the init segment.
func Init() []byte { return file("init.mp4") }

// Segment returns the plaintext of segment n, which must be below Segments.
func Segment(n int) []byte { return file(fmt.Sprintf("%d.m4s", n)) }

// Key returns the content key of segment n.
func Key(n int) [16]byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "streamgate trial video, key %d", n))
	return [16]byte(sum[:16])
}

// Package returns the video as an origin would store it: its manifest, and its blobs by CID.
func Package() (*model.Manifest, map[string][]byte) {
	blobs := map[string][]byte{}
	add := func(b []byte) model.Blob {
		id := rawCID(b)
		blobs[id] = b
		return model.Blob{CID: id, Size: int64(len(b))}
	}
	rc := model.RenditionContent{Rendition: model.Rendition{Name: rendition, Kind: model.VideoRendition, Width: 128, Height: 72},
		Codecs: codecs, FrameRate: 10, Bandwidth: bandwidth, AverageBandwidth: bandwidth, Init: add(Init())}
	for n := range Segments {
		rc.Segments = append(rc.Segments, model.Segment{Blob: add(hls.Encrypt(Segment(n), Key(n), n)), Duration: time.Second, Window: n})
	}
	rc.Playlist = add([]byte(hls.Playlist(rc, 1, false)))
	master := fmt.Sprintf(`#EXTM3U
#EXT-X-VERSION:%d
#EXT-X-INDEPENDENT-SEGMENTS
#EXT-X-CONTENT-STEERING:SERVER-URI="steering",PATHWAY-ID="."
#EXT-X-STREAM-INF:BANDWIDTH=%d,CODECS="%s",RESOLUTION=%dx%d,STABLE-VARIANT-ID="%s",PATHWAY-ID="."
%s/index.m3u8
`, hls.Version, bandwidth, codecs, rc.Width, rc.Height, rendition, rendition)
	return &model.Manifest{Video: ID, Duration: Segments * time.Second, Master: add([]byte(master)),
		Renditions: []model.RenditionContent{rc}, KeyWindow: 1, KeyWindows: Segments}, blobs
}

// rawCID returns the CID of a raw block: version 1, SHA-256, in base32.
func rawCID(block []byte) string {
	sum := sha256.Sum256(block)
	return "b" + strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(append([]byte{1, 0x55, 0x12, sha256.Size}, sum[:]...)))
}
