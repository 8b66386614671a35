package cli

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// systemd reports a node as started even if it ends at once, such as when its port is taken.
func TestNewServiceNamesWhatIsMissingOnTheMachine(t *testing.T) {
	var out bytes.Buffer
	var calls []string
	code := Run(t.Context(), Deps{Out: &out, Err: &out,
		Join: func(context.Context, JoinOptions) (NewNode, error) {
			return NewNode{Name: "edge-1", Config: "/etc/streamgate/streamgate.yaml", Service: true}, nil
		},
		Doctor: func(context.Context, conf.Config) []Finding {
			calls = append(calls, "check")
			return []Finding{{Check: "actor port", OK: true}, {Check: "edge port", Says: "address already in use", Fix: "stop the program"},
				{Check: "proof of names", Says: "not delegated", Next: true}}
		},
		StartService: func() error { calls = append(calls, "start"); return nil },
	}, []string{"join", "sgjoinabc"})
	if code != 0 || strings.Join(calls, " ") != "check start" { // the ports are free before the start
		t.Fatalf("exit code %d, calls %v: %s", code, calls, out.String())
	}
	for _, want := range []string{"edge port", "address already in use", "stop the program", "systemctl restart streamgate"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, out.String())
		}
	}
	if strings.Contains(out.String(), "actor port") || strings.Contains(out.String(), "proof of names") {
		t.Errorf("names what works, or what the next steps are for:\n%s", out.String())
	}
}

func TestMistypedRegionIsNamed(t *testing.T) {
	made := func(region string) (NewNode, error) { return NewNode{Name: "n", Region: region, Config: "c"}, nil }
	for _, args := range [][]string{{"cluster", "init"}, {"join", "sgjoinabc"}} {
		for region, want := range map[string]string{"us-eats": "Did you mean us-east?", "rack-7": "unknown", "us-east": ""} {
			for _, format := range [][]string{nil, {"--json"}} {
				var out, errs bytes.Buffer
				code := Run(t.Context(), Deps{Out: &out, Err: &errs,
					Init: func(_ context.Context, o InitOptions) (NewNode, error) { return made(o.Region) },
					Join: func(_ context.Context, o JoinOptions) (NewNode, error) { return made(o.Region) },
				}, slices.Concat(args, []string{"--region", region}, format))
				if code != ExitDone || !strings.Contains(errs.String(), want) || (want == "") != (errs.Len() == 0) {
					t.Errorf("%v, region %s: exit code %d, %q", args, region, code, errs.String())
				}
			}
		}
	}
	code, out, errs := call(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"id":"i1","code":"sgjoinabc"}`)
	}, "cluster", "invite", "--region", "us-eats")
	if code != ExitDone || out != "streamgate join sgjoinabc\n" || !strings.Contains(errs, "Did you mean us-east?") {
		t.Errorf("invite: exit code %d, %q, %q", code, out, errs)
	}
}

func TestFlagsWithoutEffectGetAWarning(t *testing.T) {
	const overridden = "Warning: --region has no effect, because STREAMGATE_NODE_REGION overrides node.region.\n"
	for role, want := range map[model.Role]string{
		model.WorkerRole: "Warning: --chains has no effect, because this node only transcodes.\n" + overridden,
		model.EdgeRole:   overridden,
	} {
		var out, said bytes.Buffer
		join := func(context.Context, JoinOptions) (NewNode, error) {
			return NewNode{Conf: conf.Config{Roles: []model.Role{role}}}, nil
		}
		d := Deps{Out: &out, Err: &said, Join: join, Environ: []string{"STREAMGATE_NODE_REGION=us-east"}}
		code := Run(t.Context(), d, strings.Fields("join sgjoinabc --chains chains.yaml --region eu-west"))
		if code != 0 || !strings.HasPrefix(said.String(), want) {
			t.Errorf("%s: exit code %d: %s", role, code, &said)
		}
	}
}

func TestJoinNamesARegionOnlyIfThereIsOne(t *testing.T) {
	for region, want := range map[string]string{"": "(edge).", "us-east": "(edge, region us-east)."} {
		var out bytes.Buffer
		Run(t.Context(), Deps{Out: &out, Err: &out, Join: func(context.Context, JoinOptions) (NewNode, error) {
			return NewNode{Name: "n", Roles: []string{"edge"}, Region: region, Config: "c"}, nil
		}}, []string{"join", "sgjoinabc"})
		if !strings.Contains(out.String(), "n is in the cluster "+want) {
			t.Errorf("region %q: %s", region, &out)
		}
	}
}
