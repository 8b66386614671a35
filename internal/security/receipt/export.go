package receipt

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// maxLine limits a line of a log. A receipt with its certificate has about 1,500 bytes.
const maxLine = 64 << 10

// between calls each for the receipts stored between two times, oldest first.
func (j *Journal) between(from, to time.Time, each func(raw []byte) error) error {
	var failed error
	end := uint64(to.UnixNano())
	err := j.bucket.Scan(nil, binary.BigEndian.AppendUint64(nil, uint64(from.UnixNano())), func(key, value []byte) (bool, error) {
		if len(key) < 8 || binary.BigEndian.Uint64(key) >= end {
			return false, nil
		}
		failed = each(value)
		return failed == nil, nil
	})
	if failed != nil {
		return failed
	}
	return fault.Wrap("internal/security/receipt.between", err)
}

// ServeHTTP answers GET ?day=2026-01-31 with the receipts of that day (UTC), one on each line. It
// belongs on the private admin port, because receipts say which wallet watched what.
func (j *Journal) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	day, err := time.Parse(time.DateOnly, r.URL.Query().Get("day"))
	if err != nil {
		http.Error(w, "want ?day=2026-01-31", http.StatusBadRequest)
		return
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	out := bufio.NewWriter(w)
	err = j.between(day, day.AddDate(0, 0, 1), func(raw []byte) error {
		if _, err := out.Write(raw); err != nil {
			return err
		}
		return out.WriteByte('\n')
	})
	if err == nil {
		err = out.Flush()
	}
	if err != nil {
		j.log.Warn("receipts were not sent completely", zap.Error(err))
		panic(http.ErrAbortHandler) // reset the connection, so that an incomplete log does not look complete
	}
}

// ReadLog calls each with the receipts of a log, one on each line. It fails at the first line that is
// not a receipt.
func ReadLog(in io.Reader, each func(line int, r model.Receipt) error) error {
	const op = "internal/security/receipt.ReadLog"
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, maxLine)
	n := 0
	for lines.Scan() {
		n++
		raw := bytes.TrimSpace(lines.Bytes())
		if len(raw) == 0 {
			continue
		}
		var r model.Receipt
		if err := json.Unmarshal(raw, &r); err != nil {
			return fault.New(op, fault.Corrupt, "line %d: %w", n, err)
		}
		if err := compat.Check(fmt.Sprintf("the receipt in line %d", n), r.Format, compat.First); err != nil {
			return fault.Wrap(op, err)
		}
		switch r.Decision {
		case model.Granted, model.Denied, model.Revoked, model.Restored:
		default:
			return fault.New(op, fault.Corrupt, "line %d: unknown decision %q", n, r.Decision)
		}
		if err := each(n, r); err != nil {
			return err
		}
	}
	if err := lines.Err(); err != nil {
		return fault.New(op, fault.Corrupt, "line %d: %w", n+1, err)
	}
	return nil
}
