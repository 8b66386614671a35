package model_test

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
)

func TestChaptersMoveToAnExcerpt(t *testing.T) {
	all := []model.Chapter{{Start: 5, Title: "A"}, {Start: 60, Title: "B"}, {Start: 120, Title: "C"}}
	for name, c := range map[string]struct {
		from, to float64
		want     string
	}{
		"begins before the first":         {2, 200, "[{3 A} {58 B} {118 C}]"},
		"begins within a chapter":         {70.04, 200, "[{0 B} {49.96 C}]"},
		"is exactly a chapter":            {60, 120, "[{0 B}]"},
		"is a chapter, give or take":      {59.8, 120.2, "[{0.2 B}]"},
		"lies within the last":            {130, 140, "[{0 C}]"},
		"ends before the first":           {0, 4, "[]"},
		"begins just after a chapter has": {60.2, 100, "[{0 B}]"},
	} {
		if got := fmt.Sprint(model.Excerpt{From: c.from, To: c.to}.Chapters(all)); got != c.want {
			t.Errorf("an excerpt that %s: %s, want %s", name, got, c.want)
		}
	}
}
