package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// report collects tables and what is wrong.
type report struct {
	tables []table
	wrong  []string
}

type table struct {
	title string
	rows  [][]string // the first one has the columns
}

// table adds a table and returns a function that adds rows to it.
func (r *report) table(title string, columns ...string) func(cells ...any) {
	i := len(r.tables)
	r.tables = append(r.tables, table{title, [][]string{columns}})
	return func(cells ...any) {
		var row []string
		for _, c := range cells {
			if d, ok := c.(time.Duration); ok {
				c = brief(d)
			}
			row = append(row, fmt.Sprint(c))
		}
		r.tables[i].rows = append(r.tables[i].rows, row)
	}
}

// brief writes a duration with the digits that matter.
func brief(d time.Duration) string {
	if d < time.Second {
		return fmt.Sprintf("%d ms", d.Milliseconds())
	}
	return fmt.Sprintf("%.1f s", d.Seconds())
}

// check records a requirement that is not met.
func (r *report) check(ok bool, format string, args ...any) {
	if !ok {
		text := fmt.Sprintf(format, args...)
		say("WRONG: %s", text)
		r.wrong = append(r.wrong, text)
	}
}

// print writes the tables in Markdown.
func (r *report) print(w io.Writer) {
	for _, t := range r.tables {
		widths := make([]int, len(t.rows[0]))
		for _, row := range t.rows {
			for i, c := range row {
				widths[i] = max(widths[i], len([]rune(c)))
			}
		}
		line := func(row []string, fill string) {
			for i, c := range row {
				fmt.Fprintf(w, "| %s%s ", c, strings.Repeat(fill, widths[i]-len([]rune(c))))
			}
			fmt.Fprintln(w, "|")
		}
		fmt.Fprintf(w, "\n%s\n\n", t.title)
		line(t.rows[0], " ")
		line(slices.Repeat([]string{""}, len(widths)), "-")
		for _, row := range t.rows[1:] {
			line(row, " ")
		}
	}
}
