package kit

import (
	"context"
	"errors"
	"io/fs"
	"os"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/service"
)

// ConfigFile returns the file that --config names, or else the service's unless it is known to be missing. Other users
// than root cannot look into its folder.
func ConfigFile(flag, system string) string {
	if flag != "" {
		return flag
	}
	if _, err := os.Stat(system); errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	return system
}

// UnitOf returns the unit that runs the node with a configuration file, or nil.
func UnitOf(ctx context.Context, file string) service.Unit {
	if !conf.IsSystemFile(file) {
		return nil
	}
	return service.Installed(ctx)
}

// NodeConfig loads the configuration for a command that works on a node's data. The variables of the node's unit apply,
// and those in environ override them.
func NodeConfig(ctx context.Context, file string, environ []string) (conf.Config, error) {
	ofUnit, _ := UnitOf(ctx, file).Environ() // a user who cannot read them passes them in environ
	c, err := conf.Load(file, append(ofUnit, environ...), nil)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return c, Usagef("you may not read %s: run the command with sudo, or pass another --config", file)
	case err != nil:
		return c, Usage(err)
	}
	return c, nil
}
