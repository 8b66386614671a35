package cli

import (
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/conf"
)

// prepare runs before every command. It warns of unknown variables, and makes SIGHUP a request to reload if the command
// runs a node. Other commands still end with their terminal.
func prepare(d Deps, cmd *cobra.Command) {
	warnings := conf.UnknownVariables(d.Environ)
	ignored := conf.FileWarnings(flagText(cmd, "chains"))
	switch {
	case cmd.Name() == "serve" || flagText(cmd, "serve") == "true":
		ignored = append(ignored, conf.FileWarnings(configFileOf(cmd))...)
		reload := make(chan os.Signal, 1)
		signal.Notify(reload, syscall.SIGHUP) // until the process ends, so also while the node stops
		cmd.SetContext(conf.WithSource(cmd.Context(), conf.Source{Read: func() (conf.Config, error) { return reread(d, cmd) },
			Reload: reload, Warnings: warnings, Ignored: ignored}))
	case cmd.Name() == "doctor" || cmd.Name() == cobra.ShellCompRequestCmd: // doctor lists them itself
	default:
		for _, w := range append(warnings, ignored...) {
			fmt.Fprintln(d.Err, "Warning:", w)
		}
	}
}

// configFileOf returns the file of the node that cmd runs: `serve`, or a command with --serve.
func configFileOf(cmd *cobra.Command) string {
	if cmd.Name() == "serve" {
		return flagText(cmd, "config")
	}
	if dir := flagText(cmd, "data"); dir != "" {
		return filepath.Join(dir, "streamgate.yaml")
	}
	return conf.SystemFile
}

// reread reads the configuration of that node.
func reread(d Deps, cmd *cobra.Command) (conf.Config, error) {
	roles, _ := cmd.Flags().GetStringSlice("roles") // none if the command has no such flag
	c, err := loadConfig(d, configFileOf(cmd), roles)
	if chains := flagText(cmd, "chains"); err == nil && chains != "" && cmd.Name() != "setup" { // a site keeps those of its file
		err = replaceChains(&c, chains)
	}
	return c, err
}

// flagText returns the value of a flag, empty if the command has none of that name.
func flagText(cmd *cobra.Command, name string) string {
	if f := cmd.Flags().Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}
