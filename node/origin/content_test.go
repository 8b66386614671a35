package origin

import (
	"errors"
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/storage/objects"
)

func TestOriginStaysReadyWithAFullBucket(t *testing.T) {
	if r := bucketTrouble(fmt.Errorf("s3://videos: %w", objects.ErrFull)); len(r) != 1 || r[0].Code != "bucket-full" || !r[0].Warning {
		t.Errorf("a full bucket: %+v, want the warning bucket-full", r)
	}
	if r := bucketTrouble(errors.New("connection refused")); len(r) != 1 || r[0].Code != "bucket-failing" || r[0].Warning {
		t.Errorf("an unreachable bucket: %+v, want bucket-failing", r)
	}
}
