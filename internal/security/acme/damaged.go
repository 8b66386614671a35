package acme

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
)

// Damaged returns the files in a Renewer's folder that are truncated or corrupt. Once they are deleted, it orders
// another certificate, or registers another account.
func Damaged(dir string) (paths []string) {
	// This is how certmagic stores accounts. The pattern is valid.
	accounts, _ := filepath.Glob(filepath.Join(dir, "account", "acme", "*", "users", "*", "*"))

	for _, path := range slices.Concat([]string{CertificateFile(dir)}, accounts) {
		content, err := os.ReadFile(path)
		if err == nil && !isIntact(path, content) {
			paths = append(paths, path)
		}
	}
	return paths
}

func isIntact(path string, content []byte) bool {
	switch filepath.Ext(path) {
	case ".json":
		return json.Valid(content)
	case ".key":
		return endsWithBlock(content)
	case ".pem":
		_, err := parse(content)
		return err == nil && endsWithBlock(content) // parse ignores half an intermediate certificate, but browsers need it
	}
	return true
}

// endsWithBlock reports whether nothing follows the last complete PEM block.
func endsWithBlock(content []byte) bool {
	for {
		block, rest := pem.Decode(content)
		if block == nil {
			return false
		}
		if len(bytes.TrimSpace(rest)) == 0 {
			return true
		}
		content = rest
	}
}
