// Package cli is the command line: commands, flags, help texts and exit codes.
//
// File names follow the commands: `streamgate gate explain` is in gate_explain.go.
// The commands for selling are in shop, those for checks in status, and what all commands share is in kit.
// Commands call an origin's API through internal/client. What needs a node, ffmpeg or a
// signing key is passed in by main as Deps.
package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/cli/shop"
	"github.com/streamgate/streamgate/internal/cli/status"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model/check"
)

// Exit codes of the program.
const (
	ExitDone   = 0
	ExitFailed = 1
	ExitUsage  = 2
)

// Deps is what main passes in.
type Deps struct {
	Build   Build
	Environ []string
	Out     io.Writer // results
	Err     io.Writer // logs and errors
	// Keyboard has the answers to questions. It is nil unless a person is at the terminal.
	Keyboard io.Reader
	// Serve runs one node until ctx ends.
	Serve func(ctx context.Context, c conf.Config) error
	// UndoLocally returns the node of a data folder to its committed release.
	UndoLocally func(ctx context.Context, dataDir string) (LocalUndo, error)
	// Setup makes a whole site on this machine.
	Setup func(ctx context.Context, o SetupOptions) error
	// EnableDNS and ChangeDomain change that site.
	EnableDNS    func(ctx context.Context, o EnableDNSOptions) (ChangedSite, error)
	ChangeDomain func(ctx context.Context, o ChangeDomainOptions) (ChangedSite, error)
	// Init makes the first node of a new cluster.
	Init func(ctx context.Context, o InitOptions) (NewNode, error)
	// Join makes a node of a cluster that has invited this machine.
	Join func(ctx context.Context, o JoinOptions) (NewNode, error)
	// StartService starts the node as a service, now and after each start of the machine.
	StartService func() error
	// Demo runs a whole cluster on this machine until ctx ends.
	Demo func(ctx context.Context, o DemoOptions) error
	// DevChain runs a test blockchain until ctx ends; args are its flags.
	DevChain func(ctx context.Context, args []string) error
	// Doctor checks what a node needs.
	Doctor func(ctx context.Context, c conf.Config) []Finding
	// Delegation asks the resolver of this machine for the cluster's name servers.
	Delegation func(ctx context.Context, c conf.Config) []Finding
	// Replayer re-checks logged decisions for `session replay`.
	Replayer Replays
	// Backups makes, checks and restores backups.
	Backups Backups
	// Storage compares an origin's database with its content.
	Storage Storage
	// Migrations move origins to a shared database.
	Migrations Migrations
	// Contracts reads contracts and signs transactions for the `contract` commands.
	Contracts Contracts
}

// DemoOptions are the flags of `demo`.
type DemoOptions struct {
	Files     []string
	DataDir   string
	Ports     int // base port; 0 for the default ports
	Episodes  int // to publish before it is ready; 0 for the first, and the others afterwards
	Trace     bool
	NoBrowser bool
	JSON      bool
	LogLevel  string
}

// Finding is the result of one check of `doctor`.
type Finding struct {
	Check string `json:"check"`
	OK    bool   `json:"ok"`
	Says  string `json:"says"`
	Fix   string `json:"mend,omitempty"` // how to fix it; empty if OK without a warning
	// Warning goes with OK: the node works, but Fix is advisable.
	Warning bool `json:"warning,omitempty"`
	// State is set for the checks that `streamgate status` has too.
	State check.State `json:"state,omitempty"`
	// Next means that a new cluster always lacks it, and the steps after `cluster init` add it.
	Next bool `json:"-"`
}

// Run executes a command line and returns the exit code.
func Run(ctx context.Context, d Deps, args []string) int {
	root := newRoot(d)
	root.SetArgs(args)
	root.SetOut(d.Out)
	root.SetErr(d.Err)
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil {
		return ExitDone
	}
	if usage, ok := kit.UsageFault(err); ok {
		fmt.Fprintf(d.Err, "streamgate: %s\nsee '%s --help'\n", message(usage), cmd.CommandPath())
		return ExitUsage
	}
	fmt.Fprintf(d.Err, "streamgate: %s\n", message(err))
	return ExitFailed
}

func newRoot(d Deps) *cobra.Command {
	root := &cobra.Command{
		Use:   "streamgate",
		Short: "Token-gated video that stops when the viewer loses the token",
		Long: `StreamGate streams video over HTTP/3 to people who hold an NFT, and cuts the stream
when they sell it.

Flags override STREAMGATE_* variables, which override the configuration file.
Results go to stdout, logs to stderr. Exit codes: 0 done, 1 failed, 2 wrong usage.`,
		Example: "  streamgate demo\n  streamgate setup films.example.org\n" +
			"  streamgate serve --config edge.yaml --roles edge\n  streamgate video upload film.mp4 --title 'My film'",
		Version:       d.Build.String(),
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return kit.Usage(kit.FlagMessage(err)) })
	root.PersistentPreRun = func(cmd *cobra.Command, _ []string) { prepare(d, cmd) }
	root.CompletionOptions.HiddenDefaultCmd = true
	root.AddCommand(serveCmd(d), ifBuilt(d.Demo != nil, demoCmd(d)), ifBuilt(d.DevChain != nil, devChainCmd(d)), doctorCmd(d), versionCmd(d), joinCmd(d), replacePodsCmd(d))
	root.AddCommand(ifBuilt(d.Setup != nil, setupCmd(d)))

	api := &kit.API{Environ: d.Environ, Out: d.Out, Err: d.Err, Keyboard: d.Keyboard, System: conf.SystemFile}
	api.Register(root)
	root.AddCommand(studioCmd(d, api), memberCmd(d, api), keyCmd(d, api), grantCmd(d, api), videoCmd(d, api), captionsCmd(d, api), seriesCmd(d, api), gateCmd(d, api), sessionCmd(d, api), chainCmd(d, api),
		clusterCmd(d, api), dnsCmd(d, api), contractCmd(d, api), tokenCmd(d, api), shop.PassesCmd(api),
		liveCmd(d, api), siteCmd(d, api), shop.CustomerCmd(api), shop.CardsCmd(api), shop.EarningsCmd(api), status.Cmd(api), status.AlertsCmd(api),
		analyticsCmd(d, api), eventCmd(d, api), webhookCmd(d, api), viewerCmd(d, api), ifBuilt(d.Backups != nil, backupCmd(d, api)), ifBuilt(d.Migrations != nil, migrateCmd(d, api)),
		ifBuilt(d.Storage != nil, storageCmd(d, api)))
	for _, c := range root.Commands() {
		kit.CheckUsage(c)
	}
	useTypedDurations(root)
	return root
}

// ifBuilt returns cmd. In a build that leaves out what the command needs, the command says
// so instead of running.
func ifBuilt(built bool, cmd *cobra.Command) *cobra.Command {
	if !built {
		cmd.RunE = func(cmd *cobra.Command, _ []string) error {
			return fmt.Errorf("this build of streamgate has only the edge role, without '%s': use the full build", cmd.CommandPath())
		}
	}
	return cmd
}
