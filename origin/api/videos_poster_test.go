package api_test

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/origin/rest/resttest"
)

// SetPoster implements poster.Setter.
func (v *videos) SetPoster(ctx context.Context, id model.VideoID, b *model.Blob, _ *model.Frame) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Poster = b })
}

func painted(c color.Color) []byte {
	m := image.NewRGBA(image.Rect(0, 0, 640, 360))
	draw.Draw(m, m.Bounds(), image.NewUniform(c), image.Point{}, draw.Src)
	var out bytes.Buffer
	if err := jpeg.Encode(&out, m, nil); err != nil {
		panic(err)
	}
	return out.Bytes()
}

// fakeFFmpeg replaces ffmpeg: it makes a red picture, whatever the input.
type fakeFFmpeg struct{}

func (fakeFFmpeg) Run(_ context.Context, j sandbox.Job) error {
	picture, name := painted(color.RGBA{R: 255, A: 255}), j.Args[len(j.Args)-1]
	if filepath.Ext(name) == ".png" {
		m, _ := jpeg.Decode(bytes.NewReader(picture)) // it was just encoded
		var out bytes.Buffer
		_ = png.Encode(&out, m) // a buffer never fails
		picture = out.Bytes()
	}
	return os.WriteFile(filepath.Join(j.Out, name), picture, 0o600)
}

// packagedVideo makes a video of one encrypted segment, which lasts 20 seconds, and returns its path.
func (w *origin) packagedVideo() string {
	t := w.t
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	must(t, w.secrets.Make(t.Context(), v.ID, 1))
	key, err := w.secrets.Key(t.Context(), v.ID, 0)
	must(t, err)
	blob, err := w.store.PutBlob(t.Context(), v.ID, bytes.NewReader(hls.Encrypt([]byte("frames"), key, 0)))
	must(t, err)
	const length = 20 * time.Second
	_, err = w.videos.change(t.Context(), v.ID, func(v *model.Video) {
		v.Manifest = &model.Manifest{Video: v.ID, Duration: length, Renditions: []model.RenditionContent{{
			Rendition: model.Rendition{Name: "360p", Kind: model.VideoRendition}, Init: blob, Segments: []model.Segment{{Blob: blob, Duration: length}}}}}
	})
	must(t, err)
	return "/v1/videos/" + string(v.ID)
}

func TestCreatorSeesAFrameWithoutChoosingIt(t *testing.T) {
	w := open(t, cluster{})
	video := w.packagedVideo()
	if got := w.want(200, nil, "GET", video+"/frame?at_seconds=19.5", ""); !bytes.Equal(got.Bytes, painted(color.RGBA{R: 255, A: 255})) {
		t.Errorf("not what the sandbox made: %d bytes", len(got.Bytes))
	}
	w.want(404, nil, "GET", video+"/poster", "")
	for _, query := range []string{"", "?at_seconds=20", "?at_seconds=-1", "?at_seconds=NaN"} {
		w.want(400, nil, "GET", video+"/frame"+query, "")
	}
}

func TestCreatorChoosesThePoster(t *testing.T) {
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	path := "/v1/videos/" + string(v.ID) + "/poster"
	w.want(404, nil, "GET", path, "")
	w.want(204, nil, "PUT", path, string(painted(color.White)), "Content-Type", "image/jpeg")
	got := w.want(200, nil, "GET", path, "")
	if m, err := jpeg.Decode(bytes.NewReader(got.Bytes)); err != nil || got.Header.Get("Content-Type") != "image/jpeg" {
		t.Errorf("%v, %s", err, got.Header.Get("Content-Type"))
	} else if r, g, _, _ := m.At(9, 9).RGBA(); r < 0xf000 || g > 0x1000 {
		t.Errorf("not what the sandbox made: %d, %d", r, g)
	}
	unchecked := &http.Client{Transport: w.client.Transport.(againstSchema).next} // the schema has no such parameter
	if same := resttest.Send(t, unchecked, "GET", w.url+path+"?fields=data", "", "Authorization", "Bearer "+token); !bytes.Equal(same.Bytes, got.Bytes) {
		t.Errorf("fields change the file: %s, %d bytes instead of %d", same.Status, len(same.Bytes), len(got.Bytes))
	}
	w.want(409, nil, "PUT", path, `{"at_seconds":1.5}`, "Content-Type", "application/json") // the video is not packaged
	for body, field := range map[string]string{`{}`: "/at_seconds", `{"at_seconds":-1}`: "/at_seconds", `{"at_seconds":1e300}`: "/at_seconds", `{"at":1}`: "/at"} {
		if p := w.do("PUT", path, body, "Content-Type", "application/json").Problem(t); p.Status != 400 || p.Field != field {
			t.Errorf("%s: %+v", body, p)
		}
	}
	w.want(422, nil, "PUT", path, "<svg/>", "Content-Type", "image/svg+xml")
	w.want(413, nil, "PUT", path, strings.Repeat("x", pack.MaxPictureBytes+1), "Content-Type", "image/png")
	w.want(404, nil, "PUT", "/v1/videos/none/poster", string(painted(color.White)), "Content-Type", "image/jpeg")
	w.want(204, nil, "DELETE", path, "")
	w.want(404, nil, "GET", path, "")
}
