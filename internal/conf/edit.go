package conf

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/fault"
)

// Setting is a value in a configuration file.
type Setting struct {
	Path  string   // such as "origin.content.url"
	Value string   // empty to remove the setting
	List  []string // in place of Value
}

// node returns the value as YAML, nil to remove the setting.
func (s Setting) node() *yaml.Node {
	if s.Value != "" {
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: s.Value}
	}
	if len(s.List) == 0 {
		return nil
	}

	list := &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
	for _, entry := range s.List {
		list.Content = append(list.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: entry})
	}
	return list
}

// Edit changes settings in a configuration file. Comments, other settings, the file's owner and its mode stay.
func Edit(path string, settings ...Setting) error {
	return Rewrite(path, func(raw []byte) ([]byte, error) { return edit(raw, settings) })
}

// Rewrite replaces the text of a configuration file. The file's owner and its mode stay.
func Rewrite(path string, change func(raw []byte) ([]byte, error)) error {
	const op = "internal/conf.Edit"
	path, err := filepath.EvalSymlinks(path) // a link stays one
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	info, err := os.Stat(path)
	if err != nil {
		return fault.As(op, fault.Unavailable, err)
	}
	out, err := change(raw)
	if err != nil {
		return fault.New(op, fault.Invalid, "%s: %w", path, err)
	}
	return replace(op, path, out, func(f *os.File) error {
		if owner, is := info.Sys().(*syscall.Stat_t); is {
			if err := f.Chown(int(owner.Uid), int(owner.Gid)); err != nil {
				return err
			}
		}
		return f.Chmod(info.Mode().Perm())
	})
}

func edit(raw []byte, settings []Setting) ([]byte, error) {
	var doc yaml.Node
	documents := yaml.NewDecoder(bytes.NewReader(raw))
	if err := documents.Decode(&doc); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if len(doc.Content) == 0 {
		doc = yaml.Node{Kind: yaml.DocumentNode, Content: []*yaml.Node{{Kind: yaml.MappingNode}}}
	}
	for _, s := range settings {
		if err := set(doc.Content[0], strings.Split(s.Path, "."), s.node()); err != nil {
			return nil, err
		}
	}
	var out bytes.Buffer
	enc := yaml.NewEncoder(&out)
	enc.SetIndent(indentOf(raw))
	if err := enc.Encode(&doc); err != nil {
		return nil, err
	}
	for later := new(yaml.Node); documents.Decode(later) == nil; later = new(yaml.Node) { // ignored, but kept
		if err := enc.Encode(later); err != nil {
			return nil, err
		}
	}
	c := Default()
	return out.Bytes(), Parse(out.Bytes(), &c)
}

// set changes a value in a mapping, and makes the mappings around it.
func set(in *yaml.Node, path []string, value *yaml.Node) error {
	if in.Kind != yaml.MappingNode {
		return fault.New("internal/conf.set", fault.Invalid, "line %d: want a mapping of settings", in.Line)
	}

	// A file can repeat sections and settings. Going backwards keeps the places valid after a removal.
	places := placesOf(in, path)
	for _, at := range slices.Backward(places) {
		if err := setAt(in, at, path, value); err != nil {
			return err
		}
	}
	if len(places) > 0 {
		return nil
	}

	at := 0
	for at < len(in.Content) && in.Content[at].Value != path[0] {
		at += 2
	}
	return setAt(in, at, path, value)
}

// placesOf returns the indexes of the keys of a mapping that lead to a setting.
func placesOf(in *yaml.Node, path []string) (places []int) {
	for at := 0; at+1 < len(in.Content); at += 2 {
		if in.Content[at].Value != path[0] {
			continue
		}
		if len(path) == 1 || len(placesOf(in.Content[at+1], path[1:])) > 0 {
			places = append(places, at)
		}
	}
	return places
}

// setAt is set for the key with an index. It adds the key if that is the end of the mapping.
func setAt(in *yaml.Node, at int, path []string, value *yaml.Node) error {
	if at == len(in.Content) {
		if value == nil {
			return nil
		}
		in.Content = append(in.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: path[0]}, &yaml.Node{Kind: yaml.MappingNode})
	}
	if len(path) > 1 {
		if in.Content[at+1].Tag == "!!null" { // a name without settings below it
			in.Content[at+1] = &yaml.Node{Kind: yaml.MappingNode}
		}
		in.Style = 0 // {} in one line
		return set(in.Content[at+1], path[1:], value)
	}
	if value == nil {
		in.Content = append(in.Content[:at], in.Content[at+2:]...)
		return nil
	}
	next := *value
	next.LineComment = in.Content[at+1].LineComment
	in.Content[at+1] = &next
	return nil
}

// indentOf returns by how many spaces a file indents.
func indentOf(raw []byte) int {
	for line := range strings.Lines(string(raw)) {
		if text := strings.TrimLeft(line, " "); len(text) < len(line) && !strings.HasPrefix(text, "#") && !strings.HasPrefix(text, "-") {
			return len(line) - len(text)
		}
	}
	return 4
}
