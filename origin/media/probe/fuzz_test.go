package probe_test

import (
	"bytes"
	"testing"

	"github.com/streamgate/streamgate/origin/media/probe"
)

func FuzzMaskedTracks(f *testing.F) {
	f.Add([]byte("\x00\x00\x00\x64moov\x00\x00\x00\x5ctrak\x00\x00\x00\x54mdia\x00\x00\x00\x18hdlr\x00\x00\x00\x00\x00\x00\x00\x00soun\x00\x00\x00\x00" +
		"\x00\x00\x00\x34minf\x00\x00\x00\x2cstbl\x00\x00\x00\x24stsd\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x14mp4a\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"))
	f.Fuzz(func(t *testing.T, moov []byte) {
		if len(moov) < 8 {
			return
		}
		was := bytes.Clone(moov)
		kinds, err := probe.Hide(moov, 0)
		if len(moov) != len(was) || err == nil && kinds[0] == "/" {
			t.Errorf("%q: %v", kinds, err)
		}
	})
}

func FuzzTestDecode(f *testing.F) {
	f.Add([]byte("packet,0,K__,side_data,Encryption info\nframe,0\npacket,1,__\n"))
	f.Add(bytes.Repeat([]byte("x"), 1000))
	f.Fuzz(func(t *testing.T, printed []byte) {
		if packets, frames := probe.Tried(printed); packets > probe.MaxTracks || frames > probe.MaxTracks {
			t.Errorf("%d tracks with packets, %d with frames", packets, frames)
		}
	})
}
