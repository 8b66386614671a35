package conf

import (
	"strings"
	"testing"
)

var sizes = map[string]int64{
	"0": 0, "1024": 1024, "512MiB": 512 << 20, " 512 MiB ": 512 << 20, "512\u00a0MiB": 512 << 20, "512mib": 512 << 20, "10Gi": 10 << 30,
	"1.5GB": 1_500_000_000, "1.5 GiB": 3 << 29, ".5GiB": 1 << 29, "2gb": 2e9, "64kB": 64_000, "64KB": 64_000, "2TiB": 2 << 40, "100 B": 100,
	"100 bytes": 100, "0.1KiB": 102, "1.073741824e+09": 1 << 30,
}

func TestSizesTakeUnits(t *testing.T) {
	for text, want := range sizes {
		if got, err := ParseSize(text); got != want || err != nil {
			t.Errorf("%q: %d, %v; want %d", text, got, err, want)
		}
	}
	for text, want := range map[string]int64{"16MiB/s": 16 << 20, "16 MiB": 16 << 20, "1Gbit/s": 125e6, "2.5 Gbps": 312_500_000, "100MBps": 100e6} {
		if got, err := parseSize(text, true); got != want || err != nil {
			t.Errorf("rate %q: %d, %v; want %d", text, got, err, want)
		}
	}
}

func TestAmbiguousSizesAreRejected(t *testing.T) {
	for text, want := range map[string]string{
		"512M": "512MiB (powers of 1024) or 512MB", "2g": "2GiB", "1Gb": "can also mean bits", "1,5GB": "without commas", "1,024": "without commas",
		"1.5": "want a size", "": "want a size", "MiB": "want a size", "-1GiB": "want a size", "1Gbit": "want a size", "1MiB/s": "want a size",
		"50%": "want a size", "1 000": "want a size", "1iB": "want a size", "8192PiB": "want less",
	} {
		if got, err := ParseSize(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %d, %v; want %q", text, got, err, want)
		}
	}
	if _, err := parseSize("1Gb/s", true); err == nil {
		t.Error("1Gb/s was accepted")
	}
}

func TestSizesAreWrittenRoundedDown(t *testing.T) {
	for n, want := range map[int64]string{0: "0 bytes", 400 << 20: "400 MiB", 3 << 29: "1.5 GiB", 10<<30 - 1: "9.9 GiB"} {
		if got := FormatSize(n); got != want {
			t.Errorf("%d: %q, want %q", n, got, want)
		}
	}
}

func FuzzSize(f *testing.F) {
	for text := range sizes {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		n, err := parseSize(text, true)
		if err != nil {
			return
		}
		if back, err := ParseSize(FormatSize(n)); n < 0 || n < 1<<50 && (err != nil || back > n || back < n-n/10-1) {
			t.Errorf("%q is %d, written as %q, read as %d, %v", text, n, FormatSize(n), back, err)
		}
	})
}

func TestEverySizeTakesUnitsAndIsWrittenWithout(t *testing.T) {
	found := 0
	for _, f := range fields() {
		if !f.isSize() {
			continue
		}
		found++
		var file, variable Config
		text := strings.ReplaceAll(f.path, ".", ": {") + ": 3 GiB" + strings.Repeat("}", strings.Count(f.path, "."))
		if err := Parse([]byte(text), &file); err != nil {
			t.Fatal(err)
		}
		if err := ApplyVariables([]string{f.variable + "=3Gi"}, &variable); err != nil {
			t.Fatal(err)
		}
		written, err := WriteChanged(variable)
		if err != nil || len(Changed(file, variable)) > 0 || !strings.Contains(string(written), f.name+": 3221225472\n") {
			t.Errorf("%s: %v, wrote %s", f.path, err, written)
		}
	}
	if found < 10 {
		t.Errorf("found %d sizes", found)
	}
}

func TestSizesInFilesAndVariables(t *testing.T) {
	for text, want := range map[string]int64{
		"edge: {disk_bytes: 1_000_000}": 1e6, "edge: {disk_bytes: 1e9}": 1e9, `edge: {disk_bytes: "2048"}`: 2048, "edge: {disk_bytes: }": 0,
		"worker: {disk_bytes: &size 2GiB}\nedge: {disk_bytes: *size}": 2 << 30, "worker: &w {disk_bytes: 2GiB}\nedge: {<<: [*w]}": 2 << 30,
	} {
		var c Config
		if err := Parse([]byte(text), &c); err != nil || c.Edge.DiskBytes != want {
			t.Errorf("%s: %d, %v; want %d", text, c.Edge.DiskBytes, err, want)
		}
	}
	if err := Parse([]byte("edge:\n  disk_bytes: 16G"), &Config{}); err == nil || !strings.Contains(err.Error(), `line 2: edge.disk_bytes: found "16G", want 16GiB`) {
		t.Error(err)
	}
	if err := ApplyVariables([]string{"STREAMGATE_EDGE_DISK_BYTES=16G"}, &Config{}); err == nil || !strings.Contains(err.Error(), `STREAMGATE_EDGE_DISK_BYTES: found "16G", want 16GiB`) {
		t.Error(err)
	}
}
