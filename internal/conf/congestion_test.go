package conf_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestCongestionControlIsBBROrReno(t *testing.T) {
	for typed, want := range map[string]string{"": "", "BBR": "bbr", " Reno ": "reno", "cubic": "cubic"} {
		c, err := conf.Load("", []string{"STREAMGATE_EDGE_CONGESTION_CONTROL=" + typed}, []model.Role{model.EdgeRole})
		refused := strings.Contains(fmt.Sprint(err), "want bbr or reno") // other settings are missing
		if c.Edge.CongestionControl != want || refused != (want == "cubic") {
			t.Errorf("%q: %q, %v", typed, c.Edge.CongestionControl, err)
		}
	}
}
