package cli

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

var rewrite = flag.Bool("rewrite", false, "write the command reference")

const referencePage = "../../docs/commands.md"

func TestGeneratedReferenceHasEveryCommand(t *testing.T) {
	var page strings.Builder
	page.WriteString("# Commands\n\n<!-- Generated from internal/cli by \"make generate\". -->\n\n" +
		"This is the text of each command's `--help`. A command also takes the shared flags of its parents.\n")
	writeReference(&page, newRoot(Deps{}))
	if *rewrite {
		if err := os.WriteFile(referencePage, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(referencePage); err != nil || string(got) != page.String() {
		t.Errorf("%s is missing or out of date: run 'make generate'", referencePage)
	}
}

// writeReference writes the section of a command, and those of its verbs.
func writeReference(page *strings.Builder, c *cobra.Command) {
	heading := "##"
	if c.HasParent() && c.Parent().HasParent() {
		heading = "###"
	}
	fmt.Fprintf(page, "\n%s %s\n\n```text\n%s\n", heading, c.CommandPath(), strings.TrimSpace(cmp.Or(c.Long, c.Short)))
	part := func(title, text string) {
		if text != "" {
			fmt.Fprintf(page, "\n%s:\n%s\n", title, strings.TrimRight(text, "\n"))
		}
	}
	if !c.HasAvailableSubCommands() {
		part("Usage", "  "+c.UseLine())
	}
	part("Examples", c.Example)
	part("Flags", c.LocalNonPersistentFlags().FlagUsagesWrapped(110))
	part("Shared flags", c.PersistentFlags().FlagUsagesWrapped(110))
	page.WriteString("```\n")
	if c.HasAvailableSubCommands() {
		page.WriteString("\n| command | purpose |\n|---|---|\n")
	}
	var verbs strings.Builder
	for _, v := range c.Commands() {
		if v.IsAvailableCommand() {
			fmt.Fprintf(page, "| [%s](#%s) | %s |\n", v.Name(), strings.ReplaceAll(v.CommandPath(), " ", "-"), v.Short)
			writeReference(&verbs, v)
		}
	}
	page.WriteString(verbs.String())
}
