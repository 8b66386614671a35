package kv

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2/z"

	"github.com/streamgate/streamgate/internal/fault"
)

// checkTables verifies all tables of a bulk database. Badger opens tables in its own goroutines,
// where a damaged one would crash the process; here it is an error.
func checkTables(dir string) (err error) {
	const op = "internal/storage/kv.checkTables"
	defer func() {
		if p := recover(); p != nil {
			err = fault.New(op, fault.Corrupt, "%s: %v", dir, p)
		}
	}()
	names, err := filepath.Glob(filepath.Join(dir, "*.sst"))
	if err != nil {
		return fault.Wrap(op, err)
	}
	for _, name := range names {
		if err := checkTable(name); err != nil {
			return fault.As(op, fault.Corrupt, fmt.Errorf("%s: %w", name, err))
		}
	}
	return nil
}

func checkTable(name string) error {
	file, err := z.OpenMmapFile(name, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer file.Close(-1) // -1: do not truncate
	t, err := table.OpenTable(file, table.Options{ChkMode: options.OnTableAndBlockRead, Compression: options.None})
	if err != nil {
		return err
	}
	return t.VerifyChecksum()
}
