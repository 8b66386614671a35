package trialvideo_test

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
)

// Another video would fail the trial that a node of the previous release runs.
func TestVideoIsTheSameInEveryRelease(t *testing.T) {
	m, blobs := trialvideo.Package()
	whole := blobs[m.Renditions[0].Init.CID]
	for n, s := range m.Renditions[0].Segments {
		plain, err := hls.Decrypt(blobs[s.CID], trialvideo.Key(n), n)
		if err != nil {
			t.Fatal(err)
		}
		whole = append(whole, plain...)
	}
	if got := fmt.Sprintf("%x", sha256.Sum256(whole)); got != "a00f6aa21a0ae47dfacc86a1dbdeff51554f2592c371294111a188b0b1377033" {
		t.Errorf("the decrypted video has the hash %s", got)
	}
	if got := fmt.Sprintf("%x %x", trialvideo.Key(0), trialvideo.Key(1)); got != "605ca0d9ac457ffff28d3429b1c08420 0e1f1f3aa68af20e969614ba80ec2b11" {
		t.Errorf("the keys are %s", got)
	}
}
