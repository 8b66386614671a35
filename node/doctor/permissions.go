package doctor

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/service"
)

// addPermissions adds what the node's user and its unit forbid. The other checks miss that when root runs them.
func addPermissions(ctx context.Context, c conf.Config, all []cli.Finding) []cli.Finding {
	const what = "permissions"
	file, paths := conf.SourceOf(ctx).File, c.Paths()
	node := service.Find(ctx, c.Node.DataDir, conf.IsSystemFile(file))
	if node.User.UID != os.Geteuid() {
		addChown(all, node, paths)
	}

	problems, err := node.Check(append(configPath(file, node), paths...))
	if err != nil {
		return append(all, warn(what, "run doctor with sudo", "%v", err))
	}
	if len(problems) == 0 {
		return append(all, good(what, "checked as the user %s", node.User.Name))
	}

	for _, p := range problems {
		if p.Fix == node.Chown(conf.SystemFile) { // the service must not be able to change it
			p.Fix = fmt.Sprintf("chown root:%s %s && chmod 640 %[2]s", node.User.Group(), conf.SystemFile)
		}
		all = append(withoutPass(all, p), bad(what, p.Fix, "%s", p.Says))
	}
	return all
}

// configPath returns the configuration file, unless the node will not read it there: a pipe, or a draft for the service.
func configPath(file string, node service.Node) []service.Path {
	if conf.IsSystemFile(file) {
		return []service.Path{{Setting: "the configuration", Name: conf.SystemFile}}
	}
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || node.Unit != nil {
		return nil
	}
	return []service.Path{{Setting: "the configuration", Name: file}}
}

// withoutPass removes the finding that approves of what a problem is about.
func withoutPass(all []cli.Finding, p service.Problem) []cli.Finding {
	return slices.DeleteFunc(all, func(f cli.Finding) bool {
		setting := settingOf[f.Check]
		return f.OK && !f.Warning && setting != "" && strings.HasPrefix(p.Setting, setting)
	})
}

// addChown completes the remedies that would leave a file readable only by root.
func addChown(all []cli.Finding, node service.Node, paths []service.Path) {
	for i, f := range all {
		for _, p := range paths {
			if strings.HasSuffix(f.Fix, makePrivate(p.Name)) {
				all[i].Fix = f.Fix + " && " + node.Chown(p.Name)
			}
		}
	}
}
