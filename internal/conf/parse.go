package conf

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/duration"
)

// maxUnknown limits the unknown settings in one error. A file with more is the wrong file.
const maxUnknown = 20

// plainValue matches the numbers and booleans that templates put in quotes.
var plainValue = regexp.MustCompile(`^(true|false|(0|[1-9]\d*)(\.\d+)?)$`)

// Parse applies YAML to c. An unknown key is an error with its line, and with the setting that was probably meant.
func Parse(b []byte, c *Config) error {
	const op = "internal/conf.Parse"
	var doc yaml.Node
	if err := yaml.Unmarshal(b, &doc); err != nil {
		return fault.New(op, fault.Invalid, "%s%s", yamlMessage(err), cmp.Or(syntaxHint(string(b)), indentHint(b)))
	}
	if len(doc.Content) == 0 {
		return nil
	}
	w := walker{seen: map[visit]bool{}}
	w.group(doc.Content[0], "")
	if err := doc.Decode(c); err != nil {
		w.faults = append(w.faults, yamlMessage(err))
	}
	if len(w.faults) > 0 {
		return fault.New(op, fault.Invalid, "%s%s", strings.Join(w.faults, "\n  "), syntaxHint(string(b)))
	}
	return nil
}

// walker prepares a document for decoding: it reports unknown settings, converts sizes and durations, and merges repeated sections.
type walker struct {
	faults []string
	seen   map[visit]bool // aliases can repeat a node, or form a cycle
}

type visit struct {
	node   *yaml.Node
	parent string
}

// group walks the settings below parent. The decoder reports values of the wrong kind.
func (w *walker) group(n *yaml.Node, parent string) {
	n = unaliased(n)
	if n.Kind != yaml.MappingNode || w.seen[visit{n, parent}] {
		return
	}
	w.seen[visit{n, parent}] = true
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := unaliased(n.Content[i]), unaliased(n.Content[i+1])
		f, known := findField(func(f field) bool { return f.parent == parent && f.name == key.Value })
		switch {
		case key.ShortTag() == "!!merge":
			w.group(value, parent)
			w.list(value, parent)
		case !known:
			w.unknown(key, value, parent)
		case f.isGroup():
			w.group(value, f.path+".")
		case f.isListOfGroups():
			w.list(value, f.path+"[].")
		case f.isDuration() && value.Kind == yaml.ScalarNode && value.ShortTag() != "!!null":
			n.Content[i+1] = w.duration(value, f)
		case f.isSize():
			n.Content[i+1] = w.size(value, f)
		case f.typ.Kind() != reflect.String && f.typ.Kind() != reflect.Slice && plainValue.MatchString(value.Value):
			n.Content[i+1] = &yaml.Node{Kind: value.Kind, Value: value.Value, Line: value.Line} // without its quotes
		}
	}
	w.merge(n, parent)
}

func (w *walker) list(n *yaml.Node, parent string) {
	if n.Kind == yaml.SequenceNode {
		for _, item := range n.Content {
			w.group(item, parent)
		}
	}
}

// size returns the node to decode for a size.
func (w *walker) size(n *yaml.Node, f field) *yaml.Node {
	var plain int64
	if n.Kind != yaml.ScalarNode || n.Decode(&plain) == nil {
		return n
	}
	bytes, err := f.parseSize(n.Value)
	if err != nil {
		w.faults = append(w.faults, fmt.Sprintf("line %d: %s: found %.40q, %v", n.Line, f.path, n.Value, err))
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!int", Value: strconv.FormatInt(bytes, 10), Line: n.Line}
}

// duration returns the node to decode for a duration.
func (w *walker) duration(n *yaml.Node, f field) *yaml.Node {
	d, err := duration.Parse(n.Value)
	if err != nil {
		w.faults = append(w.faults, fmt.Sprintf("line %d: %s: found %.40q, %v", n.Line, f.path, n.Value, err))
	}
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: d.String(), Line: n.Line}
}

func (w *walker) unknown(key, value *yaml.Node, parent string) {
	if len(w.faults) >= maxUnknown {
		return
	}
	meant := nearest(parent, key.Value, func(f field) bool { return f.isGroup() || f.isListOfGroups() || value.Kind != yaml.MappingNode })
	text := fmt.Sprintf("line %d: unknown setting %.100s%s", key.Line, key.Value, didYouMean(meant, func(f field) string { return f.path }))
	if len(meant) == 1 && meant[0].parent != parent {
		if f := meant[0]; f.parent == "" {
			text += " It belongs at the top level, without indentation."
		} else {
			text += fmt.Sprintf(" Write it as %q, indented below %s.", f.name+":", strings.TrimRight(f.parent, "[]."))
		}
	}
	w.faults = append(w.faults, text)
}

func unaliased(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}
