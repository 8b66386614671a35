// Command openapi generates the OpenAPI document of the creators' API from proto/streamgate/api/v1. part.json adds
// the routes that have no rpc, such as tus, pages and streams. proto/generate.sh runs it.
package main

import (
	_ "embed"
	"fmt"
	"io"
	"os"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
)

//go:embed part.json
var part []byte

func main() {
	if err := run(os.Stdin, os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "openapi:", err)
		os.Exit(1)
	}
}

// run reads a FileDescriptorSet with comments, as `buf build` writes it.
func run(in io.Reader, out io.Writer) error {
	raw, err := io.ReadAll(in)
	if err != nil {
		return err
	}
	var set descriptorpb.FileDescriptorSet
	if err := proto.Unmarshal(raw, &set); err != nil {
		return err
	}
	doc, err := document(&set, part)
	if err != nil {
		return err
	}
	_, err = out.Write(doc)
	return err
}
