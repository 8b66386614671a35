package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
)

// serveExisting runs the node that an earlier call with the same --data made, if --serve is set and
// there is one. The chains in a file replace those of its configuration.
func serveExisting(ctx context.Context, d Deps, o NodeOptions, chains string) (served bool, err error) {
	if !o.Serve || o.DataDir == "" {
		return false, nil
	}
	file := filepath.Join(o.DataDir, "streamgate.yaml")
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	c, err := loadConfig(d, file, nil)
	if err == nil && chains != "" {
		err = replaceChains(&c, chains)
	}
	if err != nil {
		return true, kit.Usage(err)
	}
	return true, serveAndHandBack(ctx, d, c)
}

func replaceChains(c *conf.Config, file string) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("--chains: %w", err)
	}
	var in conf.Config
	if err := conf.Parse(b, &in); err != nil {
		return fmt.Errorf("--chains %s: %w", file, err)
	}
	c.Chains = in.Chains
	return c.Validate()
}
