package kv

import (
	"errors"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/filelock"
	"github.com/streamgate/streamgate/internal/storage/kv/inspect"
)

// prepare refuses a damaged folder, and clears any other of what a crash has left in Badger's way.
func prepare(dir string, log *zap.Logger) error {
	const op = "internal/storage/kv.Open"
	unlock, busy := filelock.Try(dir)
	defer unlock()
	if busy {
		return nil // Badger takes the same lock, and reports it
	}

	report, err := inspect.Folder(dir)
	if _, isDamage := errors.AsType[*inspect.Damage](err); isDamage {
		return fault.As(op, fault.Corrupt, err)
	}
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}

	for _, path := range report.Rebuilt {
		log.Warn("damaged file rebuilt", zap.String("file", path))
	}
	return fault.As(op, fault.Unavailable, report.Tidy())
}
