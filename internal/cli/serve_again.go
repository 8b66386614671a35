package cli

import "github.com/streamgate/streamgate/internal/conf"

// ServeAgain returns a command line that runs the node of args once more, without making a new one. Args are
// those of `serve`, or of `setup`, `cluster init` or `join` with --serve.
func ServeAgain(d Deps, args []string) []string {
	cmd, flags, err := newRoot(d).Find(args)
	if err != nil || cmd.ParseFlags(flags) != nil {
		return args
	}
	if cmd.Name() == "setup" {
		return []string{"serve", "--config", configFileOf(cmd)}
	}
	if data := cmd.Flags().Lookup("data"); data != nil && data.Value.String() == "" {
		return []string{"serve", "--config", conf.SystemFile}
	}
	return args
}
