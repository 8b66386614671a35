package cli

import (
	"bytes"
	"encoding/json"
	"strings"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// maxGateFile is larger than any gate that an origin accepts, in any text encoding.
const maxGateFile = 4 << 20

// readGate reads a gate in any encoding that editors save.
func readGate(file string) (json.RawMessage, error) {
	b, err := textfile.Input(file, maxGateFile)
	if err != nil {
		return nil, kit.Usage(err)
	}
	if len(bytes.TrimSpace(b)) == 0 {
		return nil, kit.Usagef("%s is empty, want a gate, such as {\"allow\": [\"0x…\"]}", file)
	}
	if err := textfile.JSON(b); err != nil {
		return nil, kit.Usagef("%s, %w", file, err)
	}
	return b, nil
}

// gateFileError adds the file and line to an origin's error about a field of a gate. Prefix
// is the JSON pointer to the gate in the request.
func gateFileError(file string, gate json.RawMessage, prefix string, err error) error {
	const op = "internal/cli.gateFileError"
	at, ok := strings.CutPrefix(fault.FieldOf(err), prefix)
	if err == nil || !ok || fault.KindOf(err) != fault.Invalid {
		return err
	}
	// A missing field has no line: use that of the object it belongs to.
	for around := at; strings.HasPrefix(around, "/"); around = around[:strings.LastIndexByte(around, '/')] {
		if line := textfile.Line(gate, around); line > 0 {
			return fault.At(op, fault.Invalid, at, "%s, line %d, %s: %w", file, line, at, err)
		}
	}
	return fault.At(op, fault.Invalid, at, "%s: %w", file, err)
}
