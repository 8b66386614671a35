package webfile

import (
	"strings"
	"testing"
)

func FuzzAcceptEncoding(f *testing.F) {
	for _, s := range []string{"gzip, br", "br;q=0.5, gzip;q=0", "*;q=0.1", "identity", "gzip;q=NaN", "gzip;q=1e400", "GZIP ; Q=1", "gzip;q=-1", ",;,=", "gzip;q=+Inf"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, header string) {
		for _, coding := range []string{"gzip", "br"} {
			q := weight(header, coding)
			if !(q >= 0 && q <= 1) {
				t.Fatalf("%q gives %s the weight %v", header, coding, q)
			}
			if q > 0 && !strings.Contains(strings.ToLower(header), coding) && !strings.Contains(header, "*") {
				t.Fatalf("%q does not name %s, but gives it the weight %v", header, coding, q)
			}
		}
	})
}
