package audience_test

import (
	"testing"

	"github.com/streamgate/streamgate/edge/reports/audience"
	"github.com/streamgate/streamgate/internal/model"
)

func TestCountingARequestAllocatesNothing(t *testing.T) {
	c := audience.New()
	c.Segment("v", 0, 5000)
	if n := testing.AllocsPerRun(1000, func() { c.Segment("v", 4321, 5000) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
	var reports []model.Report
	c.Report(func(r model.Report) { reports = append(reports, r) })
	if len(reports) != 2 || reports[1].Counted.First != 4321 || reports[1].Counted.Segments[0] != 1001 {
		t.Errorf("%+v", reports)
	}
	c.Report(func(r model.Report) { t.Errorf("reported twice: %+v", r) })
	(*audience.Counter)(nil).Segment("v", 0, 1) // an edge without statistics
}
