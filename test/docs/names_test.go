package docs

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/conf"
)

var (
	setting  = regexp.MustCompile(`^(node|cluster|admin|log|trace|origin|edge|dns|acme|gateway|chains\[\])\.([a-z_.\[\]]+)$`)
	fileName = regexp.MustCompile(`\.(go|md|yaml|json|txt|pem|key|secret|mjs|sh|internal)$`)
	variable = regexp.MustCompile(`\bSTREAMGATE_[A-Z_]*[A-Z]\b`)
	symbol   = regexp.MustCompile(`\.[A-Z]\w*(\.\w+)*$`) // `chain/watch.Watcher`
	repoPath = regexp.MustCompile(`^[a-z][\w.-]*/[\w./-]+$`)
)

// settings lists every setting, and every group of them, with its variable.
func settings(t reflect.Type, path, env string) map[string]string {
	out := map[string]string{}
	for i := range t.NumField() {
		f := t.Field(i)
		name := path + strings.Split(f.Tag.Get("yaml"), ",")[0]
		if name == path+"-" { // not a setting
			continue
		}

		out[name] = env + f.Tag.Get("env")
		inner, dot := f.Type, "."
		if inner.Kind() == reflect.Slice {
			inner, dot = inner.Elem(), "[]."
		}
		if inner.Kind() == reflect.Struct {
			out[name] = ""
			for k, v := range settings(inner, name+dot, env+f.Tag.Get("envPrefix")) {
				out[k] = v
			}
		}
	}
	return out
}

// chartPage may also name the values of the Helm chart.
const chartPage = "docs/kubernetes.md"

// chartValues lists the values of the Helm chart, such as edge.kind.
func chartValues() map[string]string {
	out := map[string]string{}
	text, err := os.ReadFile(filepath.Join(root, "deploy/helm/streamgate/values.yaml"))
	var values map[string]any
	if err == nil {
		err = yaml.Unmarshal(text, &values)
	}
	if err != nil {
		panic(err)
	}
	var add func(path string, in map[string]any)
	add = func(path string, in map[string]any) {
		for name, value := range in {
			out[path+name] = ""
			if inner, ok := value.(map[string]any); ok {
				add(path+name+".", inner)
			}
		}
	}
	add("", values)
	return out
}

// unknownSettings finds settings and variables that no node reads, and YAML that it refuses.
func unknownSettings(p page) (faults []string) {
	known := settings(reflect.TypeFor[conf.Config](), "", conf.EnvPrefix)
	if p.path == chartPage {
		maps.Copy(known, chartValues())
	}
	variables := []string{"STREAMGATE_TOKEN", "STREAMGATE_TOKEN_FILE", "STREAMGATE_SERVER", "STREAMGATE_CA"} // of the command line
	variables = append(variables, "STREAMGATE_PARENT")                                                       // of node/parent
	for _, v := range known {
		variables = append(variables, v)
	}
	var yaml strings.Builder
	for i, l := range p.lines {
		for _, span := range l.spans {
			if _, ok := known[strings.TrimSuffix(strings.Split(span, ":")[0], "[]")]; setting.MatchString(strings.Split(span, ":")[0]) && !fileName.MatchString(span) && !ok {
				faults = append(faults, p.says(l, "there is no setting %s", span))
			}
		}
		for _, v := range variable.FindAllString(l.text+l.code, -1) {
			if !slices.Contains(variables, v) {
				faults = append(faults, p.says(l, "there is no variable %s", v))
			}
		}
		if l.language == "yaml" {
			yaml.WriteString(l.code + "\n")
		}
		if yaml.Len() > 0 && (l.language != "yaml" || i == len(p.lines)-1) {
			if err := conf.Parse([]byte(yaml.String()), &conf.Config{}); err != nil {
				faults = append(faults, p.says(l, "the configuration above is refused: %v", err))
			}
			yaml.Reset()
		}
	}
	return faults
}

func TestSettingsExist(t *testing.T) { check(t, unknownSettings) }

func TestUnknownSettingsAreFound(t *testing.T) {
	bites(t, unknownSettings,
		[]string{"`edge.prefetch: 3`", "`edge.yaml`", "`cluster.tls`", "`chains[].quorum`", "`STREAMGATE_EDGE_ADDR`", "```yaml\nedge: {prefetch: 3}\n```"},
		[]string{"`edge.postfetch`", "`chains[].quota`", "`STREAMGATE_EDGE_PORT`", "```yaml\nedge: {postfetch: 3}\n```"})
}

// unknownPaths finds files and packages that do not exist.
func unknownPaths(p page) (faults []string) {
	for _, l := range p.lines {
		for _, span := range l.spans {
			span = symbol.ReplaceAllString(span, "")
			top, _, _ := strings.Cut(span, "/")
			if info, err := os.Stat(filepath.Join(root, top)); !repoPath.MatchString(span) || err != nil || !info.IsDir() || top == "bin" || top == "dist" {
				continue // not a path, or not one of ours, or made by make
			}
			if _, err := os.Stat(filepath.Join(root, span)); err != nil && !strings.HasPrefix(span, "test/artifacts") {
				faults = append(faults, p.says(l, "there is no file or package %s", span))
			}
		}
	}
	return faults
}

func TestPathsExist(t *testing.T) { check(t, unknownPaths) }

func TestUnknownPathsAreFound(t *testing.T) {
	bites(t, unknownPaths, []string{"`edge/content/cache`", "`test/docs/doc.go`", "`application/json`", "`bin/streamgate`"}, []string{"`edge/nowhere`", "`docs/nowhere.md`"})
}

// sources reads the files that people write besides pages, by path from the root.
func sources(t *testing.T) map[string]string {
	t.Helper()
	kinds, out := []string{".go", ".ts", ".css", ".sol", ".sh", ".mjs", ".yaml"}, map[string]string{}
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (slices.Contains([]string{"node_modules", "dist", "artifacts", ".git", "bindings"}, d.Name()) || filepath.ToSlash(path) == root+"/test/docs"):
			return fs.SkipDir
		case d.IsDir() || !slices.Contains(kinds, filepath.Ext(path)) || strings.HasSuffix(path, ".pb.go"):
			return nil
		}
		text, err := os.ReadFile(path)
		out[filepath.ToSlash(path)[len(root)+1:]] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}
