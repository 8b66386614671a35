package server_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestFirstRenditionSuitsConnectionAndScreen(t *testing.T) {
	h := start(t)
	h.changeVideo(func(v *model.PublicVideo) {
		v.Gate = []byte(`{"public":true}`)
		upright := v.Manifest.Renditions[0]
		upright.Kind = model.VideoRendition
		v.Manifest.Renditions = nil
		for _, side := range []int{1080, 720, 360} {
			upright.Name = fmt.Sprint(side, "p")
			upright.Width, upright.Height = side, side*16/9
			upright.AverageBandwidth = side * 4000
			v.Manifest.Renditions = append(v.Manifest.Renditions, upright)
		}
	})

	for query, name := range map[string]string{
		"":                                    "1080p",
		"?max_bitrate=3000000":                "720p",
		"?max_bitrate=9000000&max_height=720": "720p",
		"?max_bitrate=1":                      "360p",
	} {
		want := []string{"master.m3u8", name + "/index.m3u8", "key/0", name + "/init.mp4", name + "/0.m4s"}
		if got := h.openSession(query).Start; !slices.Equal(got, want) {
			t.Errorf("%q: got %v, want %v", query, got, want)
		}
	}

	for _, query := range []string{"max_bitrate=fast", "max_bitrate=0", "max_height=-1", "max_height=720p"} {
		name, _, _ := strings.Cut(query, "=")
		got := h.do(h.client("h2"), "POST", "/v1/videos/v1/sessions?"+query, "")
		if got.status != 400 || !strings.Contains(got.body, name) {
			t.Errorf("%s: %d %s", query, got.status, got.body)
		}
	}
}
