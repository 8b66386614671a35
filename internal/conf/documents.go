package conf

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/textfile"
)

// FileWarnings reports what a configuration file has in vain. A file that cannot be read has none; Load reports it.
func FileWarnings(path string) []string {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // a pipe can be read only once
		return nil
	}
	b, err := textfile.File(path, maxConfigBytes)
	if err != nil {
		return nil
	}
	if where := laterDocument(b); where != "" {
		return []string{fmt.Sprintf("%s: a second YAML document (%s) is ignored. Merge it into the first.", path, where)}
	}
	return nil
}

// laterDocument says where a file has settings after its first YAML document, if it does.
func laterDocument(b []byte) string {
	documents := yaml.NewDecoder(bytes.NewReader(b))
	for first := true; ; first = false {
		var doc yaml.Node
		switch err := documents.Decode(&doc); {
		case errors.Is(err, io.EOF) || err != nil && first:
			return ""
		case err != nil:
			return yamlMessage(err)
		case !first && len(doc.Content) > 0 && doc.Content[0].ShortTag() != "!!null":
			return fmt.Sprintf("line %d", doc.Line)
		}
	}
}
