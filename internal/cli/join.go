package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
)

// maxCodeBytes limits what is read from standard input; a code has a few hundred characters.
const maxCodeBytes = 16 << 10

// slowJoin is when people start to wonder whether the command does anything.
const slowJoin = 5 * time.Second

func joinCmd(d Deps) *cobra.Command {
	var o JoinOptions
	var asJSON bool
	var codeFiles []string
	cmd := &cobra.Command{Use: "join [CODE]", Short: "Make this machine a node of a cluster",
		Long: `Make this machine a node of a cluster, with a code that 'streamgate cluster invite' printed on
an origin. Without CODE it is read from standard input. The machine makes its keys itself, gets
its certificate from an origin, and writes its configuration. It starts as a service if a package
installed one; otherwise use --serve. If the command is interrupted, run it again with the same
code on the same machine.

STREAMGATE_* variables set other settings, which are kept in the configuration. With --data and
--serve, the command starts the node that it made before and needs no code, so a container can
run the same command each time. Flags that have changed since then are applied or refused.`,
		Example: "  streamgate join sgjoin…\n  streamgate join sgjoin… --name edge-fra --public-url https://fra.example.org\n  streamgate join sgjoin… --data ~/worker --serve   # until Ctrl-C, without root\n  streamgate join --serve < code.txt",
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.check(); err != nil {
				return err
			}
			o.Environ = d.Environ
			d, err := withChangedFlags(d, cmd, o.NodeOptions, "")
			if err != nil {
				return err
			}
			if served, err := serveExisting(cmd.Context(), d, o.NodeOptions, o.Chains); served || err != nil {
				return err
			}
			if o.Code, err = readCode(cmd.InOrStdin(), lastExisting(codeFiles), args); err != nil {
				return err
			}
			slow := time.AfterFunc(slowJoin, func() {
				fmt.Fprintln(d.Err, "No origin has admitted this machine yet. Retrying for up to a minute…")
			})
			n, err := d.Join(cmd.Context(), o)
			slow.Stop()
			if err == nil {
				err = n.start(cmd.Context(), d, o.NodeOptions)
			}
			if err != nil {
				return err
			}
			warnOfIdleFlags(d, cmd, n.Conf, o.NodeOptions)
			if !transcodes(n.Roles) {
				fmt.Fprint(d.Err, regionNote(n.Region, o.Location), n.bindingNote())
			}
			if err := n.sayJoin(d, asJSON, o); err != nil || !o.Serve {
				return err
			}
			return d.Serve(cmd.Context(), n.Conf)
		}}
	o.register(cmd)
	f := cmd.Flags()
	f.StringVar(&o.Name, "name", "", "`NAME` of this node; it cannot be changed later (default: the next free one, such as edge-2)")
	f.StringVar(&o.Region, "region", "", "region of this node, if the code leaves it open")
	f.StringArrayVar(&codeFiles, "code-file", nil, "`FILE` with the code; if repeated, the last one that exists")
	f.StringVar(&o.Chains, "chains", "", "`FILE` with the chains that gates can use, instead of those that the origin sends")
	f.BoolVar(&asJSON, "json", false, "print JSON")
	return cmd
}

// lastExisting returns the last of the files that exists or, if none does, the last one.
func lastExisting(files []string) (last string) {
	for _, file := range slices.Backward(files) {
		if _, err := os.Stat(file); err == nil {
			return file
		}
		last = cmp.Or(last, file)
	}
	return last
}

// readCode returns the code from the command line, a file, or standard input.
func readCode(in io.Reader, file string, args []string) (string, error) {
	if len(args) > 0 {
		return strings.Join(args, ""), nil
	}
	if file != "" {
		f, err := os.Open(file)
		if err != nil {
			return "", fmt.Errorf("--code-file: %w", err)
		}
		defer f.Close()
		in = f
	}
	b, err := io.ReadAll(io.LimitReader(in, maxCodeBytes))
	return string(b), err
}

func (n *NewNode) sayJoin(d Deps, asJSON bool, o JoinOptions) error {
	first := n.howToStart()
	if o.Serve {
		first = "It starts now."
	}
	where := ""
	if n.Viewers != "" {
		where = "Viewers reach it at " + n.Viewers + "\n"
	}
	if transcodes(n.Roles) {
		return n.say(d, asJSON, "%s transcodes for this cluster: up to %d chunks at a time. It needs no open ports.\n%s\n", n.Name, n.Conf.Worker.Slots, first)
	}
	facts := strings.Join(n.Roles, ", ")
	if n.Region != "" {
		facts += ", region " + n.Region
	}
	return n.say(d, asJSON, "%s is in the cluster (%s).\n%s%s\n", n.Name, facts, where, first)
}
