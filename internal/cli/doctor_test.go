package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/service"
)

func TestDoctorSkipsChecksIfTheConfigurationCannotBeRead(t *testing.T) {
	for name, tc := range map[string]struct {
		text, says string
		environ    []string
		checked    bool
	}{
		"not UTF-8":             {"node:\n  name: b\xfcro\n", "line 2 is not UTF-8", nil, false},
		"unknown setting":       {"origins: {}\n", "unknown setting origins", nil, false},
		"bad variable":          {"", "STREAMGATE_EDGE_PREFETCH: found", []string{"STREAMGATE_EDGE_PREFETCH=x"}, false},
		"readable, but invalid": {"node: {name: My Node}\n", "node.name", nil, true},
	} {
		var out, errs bytes.Buffer
		checked := false
		d := Deps{Out: &out, Err: &errs, Environ: tc.environ, Doctor: func(context.Context, conf.Config) []Finding {
			checked = true
			return nil
		}}
		code := Run(t.Context(), d, []string{"doctor", "--config", saved(t, "node.yaml", tc.text)})
		if code != ExitFailed || checked != tc.checked || !strings.Contains(out.String(), tc.says) {
			t.Errorf("%s: exit code %d, checked %v, %s", name, code, checked, &out)
		}
		for _, internal := range []string{"conf.", "textfile."} {
			if strings.Contains(out.String(), internal) {
				t.Errorf("%s: shows the function name %s: %s", name, internal, &out)
			}
		}
	}
}

func TestDoctorShowsTheFixOfAWarning(t *testing.T) {
	var out strings.Builder
	printFindings(&out, []Finding{{Check: "content lifecycle", OK: true, Warning: true, Says: "no rule", Fix: "add one"}})
	if got := strings.Join(strings.Fields(out.String()), " "); got != "warn content lifecycle no rule → add one" {
		t.Errorf("printed %q", got)
	}
}

func TestDoctorUsesTheServicesFileUnlessTheRolesComeFromElsewhere(t *testing.T) {
	system := saved(t, "streamgate.yaml", "")
	if kit.ConfigFile("", system) != system || kit.ConfigFile("mine", system) != "mine" || kit.ConfigFile("", system+".missing") != "" {
		t.Error("want the flag, then the service's file, then none")
	}

	roles := []string{"STREAMGATE_ROLES=edge"}
	if !configuredWithoutFile(roles, nil, nil) || !configuredWithoutFile(nil, []string{"edge"}, nil) {
		t.Error("a container gets the service's file")
	}
	if configuredWithoutFile(roles, nil, service.Unit{}) || configuredWithoutFile([]string{"STREAMGATE_LOG_LEVEL=debug"}, nil, nil) {
		t.Error("a variable of the shell hides the service's file")
	}
}

func TestDoctorTakesTheUnitsVariablesAndNamesThoseOfTheShell(t *testing.T) {
	const level = "STREAMGATE_LOG_LEVEL=debug"
	environ, warnings := variablesOf(service.Unit{"Environment": {level}}, []string{level, "STREAMGATE_ROLES=edge", "STREAMGATE_TOKEN=x"})
	if strings.Join(environ, " ") != level || len(warnings) != 1 || !strings.HasSuffix(warnings[0].Says, ": STREAMGATE_ROLES") {
		t.Errorf("got %q, %+v", environ, warnings)
	}
}
