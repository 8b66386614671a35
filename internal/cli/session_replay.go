package cli

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

const (
	maxReplayed = 1_000_000 // receipts in one run
	maxListed   = 1_000     // receipts to print, of those whose outcome is not equal
	// progressEvery is the number of receipts between two lines of progress.
	progressEvery = 500
	replayTimeout = 30 * time.Second // for one decision
	maxGatesFile  = 16 << 20
)

// Replays opens a Replayer for the configuration's chains. Each of rpcs, CHAIN=URL, names
// another provider for a chain.
type Replays func(ctx context.Context, c conf.Config, rpcs []string) (Replayer, error)

// Replayer repeats a logged decision. Outcome is equal, differs, orphaned or unknown.
type Replayer interface {
	Replay(ctx context.Context, gate json.RawMessage, r model.Receipt) (outcome, why string)
	Close()
}

func sessionReplayCmd(d Deps, api *kit.API) *cobra.Command {
	var config, gatesFile string
	var rpcs []string
	limit := maxReplayed
	cmd := &cobra.Command{Use: "replay LOG", Short: "Check logged decisions against the chain (- for standard input)", Args: cobra.ExactArgs(1),
		Long: `Replay the decisions of a log and report those that differ. LOG has one
receipt a line, as a node's admin port serves it at /receipts?day=2026-01-31.

Each decision is made again for the same gate, wallet and block, so the chain's provider
must still have the state of that block. The chains come from --config or --rpc. The gates
are those that the origin has now, or those in the file that --gates names. With --ca each
signature is verified too.

  equal     the decision is the same
  differs   the decision is different; the exit code is then 1
  orphaned  the block is no longer canonical, because of a reorg
  unknown   the chain cannot tell (seats, gates over several chains), or no provider has
            the block`,
		Example: `  curl -s 'localhost:9090/receipts?day=2026-01-31' | streamgate session replay - --config origin.yaml --ca ca.pem
  streamgate session replay day.log --gates gates.json --rpc 1=https://archive.example --json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			var c conf.Config
			var err error
			if config != "" {
				if c, err = loadConfig(d, config, nil); err != nil {
					return kit.Usage(err)
				}
			}
			log, err := openInput(args[0])
			if err != nil {
				return err
			}
			defer log.Close()
			run := replayRun{progress: d.Err, gates: originGates(api), limit: limit, report: replayReport{Outcomes: map[string]int{}}}
			if cmd.Flags().Changed("ca") {
				if run.ca, err = readCA(api.CA); err != nil {
					return err
				}
			}
			if gatesFile != "" {
				if run.gates, err = fileGates(gatesFile); err != nil {
					return err
				}
			}
			if run.replayer, err = d.Replayer(cmd.Context(), c, rpcs); err != nil {
				return chainError(err)
			}
			defer run.replayer.Close()
			if err := run.replay(cmd.Context(), log); err != nil {
				return err
			}
			return run.report.print(d.Out, api.JSON)
		}}
	f := cmd.Flags()
	f.StringVar(&config, "config", "", "configuration `FILE` (YAML) with the chains")
	f.StringVar(&gatesFile, "gates", "", "JSON `FILE` with the gates that were in force: {\"VIDEO\": {…}}")
	f.StringArrayVar(&rpcs, "rpc", nil, "`CHAIN=URL` of an archive node, instead of the configuration's providers")
	f.IntVar(&limit, "max", maxReplayed, "largest `NUMBER` of receipts to check")
	return cmd
}

// gateSource returns the gate that was in force for a video.
type gateSource func(ctx context.Context, v model.VideoID) (json.RawMessage, error)

// fileGates reads gates from a JSON object by video.
func fileGates(file string) (gateSource, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, kit.Usage(err)
	}
	defer f.Close()
	var all map[model.VideoID]json.RawMessage
	if err := json.NewDecoder(io.LimitReader(f, maxGatesFile)).Decode(&all); err != nil {
		return nil, kit.Usagef("%s: %v", file, err)
	}
	return func(_ context.Context, v model.VideoID) (json.RawMessage, error) {
		if gate, ok := all[v]; ok {
			return gate, nil
		}
		return nil, fmt.Errorf("%s has no gate for video %s", file, v)
	}, nil
}

// originGates asks the origin for each video's gate once.
func originGates(api *kit.API) gateSource {
	type answer struct {
		gate json.RawMessage
		err  error
	}
	cache := map[model.VideoID]answer{}
	return func(ctx context.Context, v model.VideoID) (json.RawMessage, error) {
		a, ok := cache[v]
		if !ok {
			a.err = api.Call(ctx, "GET", client.Path("/v1/videos/%s/gate", string(v)), nil, &a.gate)
			cache[v] = a
		}
		return a.gate, a.err
	}
}

// replayRun is one run over a log.
type replayRun struct {
	progress io.Writer
	gates    gateSource
	replayer Replayer
	ca       *x509.CertPool // nil to leave signatures unchecked
	limit    int
	report   replayReport
}

var errLimit = errors.New("limit reached")

func (run *replayRun) replay(ctx context.Context, log io.Reader) error {
	s := &run.report
	err := receipt.ReadLog(log, func(line int, r model.Receipt) error {
		if s.Receipts == run.limit {
			return errLimit
		}
		if run.ca != nil {
			if err := receipt.Verify(r, run.ca); err != nil {
				return fmt.Errorf("line %d: %w", line, err)
			}
			s.Verified++
		}
		outcome, why := run.decideAgain(ctx, r)
		if ctx.Err() != nil {
			return ctx.Err()
		}
		s.Receipts++
		s.Outcomes[outcome]++
		if outcome != "equal" && len(s.Listed) < maxListed {
			s.Listed = append(s.Listed, replayedReceipt{line, outcome, why, r})
		}
		if s.Receipts%progressEvery == 0 {
			fmt.Fprintf(run.progress, "%d receipts: %v\n", s.Receipts, s.Outcomes)
		}
		return nil
	})
	if errors.Is(err, errLimit) {
		fmt.Fprintf(run.progress, "stopped after %d receipts (--max); the log has more\n", run.limit)
		err = nil
	}
	return err
}

func (run *replayRun) decideAgain(ctx context.Context, r model.Receipt) (outcome, why string) {
	ctx, cancel := context.WithTimeout(ctx, replayTimeout)
	defer cancel()
	gate, err := run.gates(ctx, r.Video)
	if err != nil {
		return "unknown", fmt.Sprintf("cannot get its gate: %v", err)
	}
	return run.replayer.Replay(ctx, gate, r)
}

// replayReport is what `session replay` prints.
type replayReport struct {
	Receipts int            `json:"receipts"`
	Outcomes map[string]int `json:"outcomes"`
	Verified int            `json:"verified"` // signatures
	// Listed are the first receipts whose outcome is not equal, at most maxListed.
	Listed []replayedReceipt `json:"told"`
}

// replayedReceipt is a receipt whose outcome is not equal.
type replayedReceipt struct {
	Line    int           `json:"line"`
	Outcome string        `json:"outcome"`
	Why     string        `json:"why"`
	Receipt model.Receipt `json:"receipt"`
}

// print writes the report. It returns an error if any decision differs.
func (s *replayReport) print(out io.Writer, asJSON bool) error {
	if asJSON {
		if err := kit.PrintJSON(out, s); err != nil {
			return err
		}
	} else {
		for _, t := range s.Listed {
			fmt.Fprintf(out, "line %d, %s: %s of %s for video %s at block %d of chain %d (%s): %s\n", t.Line, t.Outcome, t.Receipt.Decision, t.Receipt.Wallet,
				t.Receipt.Video, t.Receipt.BlockNumber, t.Receipt.ChainID, t.Receipt.Rule, t.Why)
		}
		fmt.Fprintf(out, "%d receipts: %d equal, %d differ, %d orphaned, %d unknown; %d signatures verified\n", s.Receipts, s.Outcomes["equal"], s.Outcomes["differs"],
			s.Outcomes["orphaned"], s.Outcomes["unknown"], s.Verified)
	}
	if n := s.Outcomes["differs"]; n > 0 {
		return fault.New("internal/cli.replay", fault.Corrupt, "replay gave a different answer for %s", kit.Counted(n, "decision"))
	}
	return nil
}
