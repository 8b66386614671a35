package signin

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

func TestLoginEndIncludesADueRenewal(t *testing.T) {
	const h = time.Hour
	now := time.Now()
	for name, tc := range map[string]struct {
		video           model.VideoID
		age, left, want time.Duration
	}{
		"a fresh login":            {"", h, 11 * h, 11 * h},
		"a login that is renewed":  {"", 11 * h, h, 12 * h},
		"a login at its limit":     {"", 167 * h, h, h},
		"a token for another edge": {"v", 2 * h, elsewhereTTL, 10 * h},
		"a paired screen":          {"v", 11 * h, h, h},
	} {
		v := model.Viewer{Video: tc.video, Until: now.Add(tc.left)}
		if got := loginEnd(v, now.Add(-tc.age), now, 12*h, 168*h).Sub(now); got != tc.want {
			t.Errorf("%s ends in %v, want %v", name, got, tc.want)
		}
	}
}

func TestLoginEndOfAContractAccountExcludesADueRenewal(t *testing.T) {
	now := time.Now()
	v := model.Viewer{Voucher: model.VoucherID{1}, Until: now.Add(time.Hour)}
	if got := loginEnd(v, now.Add(-11*time.Hour), now, 12*time.Hour, 168*time.Hour); !got.Equal(v.Until) {
		t.Errorf("ends in %v, want 1h", got.Sub(now))
	}
}
