package conf

import (
	"context"
	"os"
)

// Source is where the configuration of a running node comes from. The zero Source never asks for a reload.
type Source struct {
	File     string                 // set by doctor, which checks that the node may read it
	Read     func() (Config, error) // reads and validates the configuration again
	Reload   <-chan os.Signal       // receives when the operator asks for that
	Warnings []string               // about variables, for the node's log
	Ignored  []string               // the same for parts of files
}

type sourceKey struct{}

// WithSource returns a context that carries s from the command line to the node.
func WithSource(ctx context.Context, s Source) context.Context {
	return context.WithValue(ctx, sourceKey{}, s)
}

// SourceOf returns the Source of a context, or the zero Source.
func SourceOf(ctx context.Context) Source {
	s, _ := ctx.Value(sourceKey{}).(Source)
	return s
}
