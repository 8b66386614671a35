package cli

import (
	"encoding/json"
	"errors"
	"io/fs"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
)

// gateQuestion says which gate `gate explain` and `gate decide` ask about, and at which
// blocks.
type gateQuestion struct {
	video  string
	blocks []string
}

func (q *gateQuestion) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&q.video, "video", "", "use the gate of this `VIDEO` instead of FILE")
	cmd.Flags().StringArrayVar(&q.blocks, "block", nil, "number or hash of the `BLOCK` to check at, or CHAIN=BLOCK once for each chain of the gate (default: the newest)")
}

// body returns the request with the gate, from the file in args or the video of --video, and the
// blocks. Last names the argument that follows FILE; the caller adds it.
func (q *gateQuestion) body(args []string, last string) (map[string]any, error) {
	body := map[string]any{}
	switch {
	case len(args) == 2 && q.video != "":
		return nil, kit.Usagef("want a gate's FILE or --video, not both")
	case len(args) == 1 && q.video == "":
		return nil, kit.Usagef("want a gate's FILE (- for standard input) or --video, before %s", last)
	case q.video != "":
		body["video"] = q.video
	default:
		gate, err := readGate(args[0])
		if errors.Is(err, fs.ErrNotExist) {
			return nil, kit.Usagef("%w (if this is a video's id: --video %s)", err, args[0])
		}
		if err != nil {
			return nil, err
		}
		body["gate"] = gate
	}
	return body, q.addBlocks(body)
}

func (q *gateQuestion) addBlocks(body map[string]any) error {
	byChain := map[string]any{}
	for _, b := range q.blocks {
		chain, block, hasChain := strings.Cut(b, "=")
		if !hasChain {
			chain, block = "", b
		}
		var id any = block // a hash
		if n, err := strconv.ParseUint(block, 10, 64); err == nil {
			id = n
		}
		switch {
		case hasChain:
			byChain[chain] = id
		case len(q.blocks) > 1:
			return kit.Usagef("--block %s: with several blocks, each needs its chain: --block 1=%s", b, b)
		default:
			body["block"] = id
		}
	}
	if len(byChain) > 0 {
		body["blocks"] = byChain
	}
	return nil
}

// gateQuestionError adds the gate file's line to an error about the gate in a request.
func gateQuestionError(file string, body map[string]any, err error) error {
	if gate, ok := body["gate"].(json.RawMessage); ok {
		return gateFileError(file, gate, "/gate", err)
	}
	return err
}
