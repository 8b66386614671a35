package kit

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// UsageError marks a mistake in what the person typed: exit code 2.
type UsageError struct{ error }

// Unwrap returns the mistake.
func (u UsageError) Unwrap() error { return u.error }

// Usage marks an error as a UsageError.
func Usage(err error) error { return UsageError{err} }

// Usagef returns a new UsageError.
func Usagef(format string, args ...any) error { return UsageError{fmt.Errorf(format, args...)} }

var flagName = regexp.MustCompile(`"([\w-]+)"`)

// UsageFault reports whether err is a usage error, and returns it with our wording. Cobra returns
// plain errors for unknown commands and missing flags.
func UsageFault(err error) (error, bool) {
	var usage UsageError
	switch {
	case errors.As(err, &usage), strings.HasPrefix(err.Error(), "unknown command"):
		return err, true
	case strings.HasPrefix(err.Error(), "required flag"):
		var missing []string
		for _, m := range flagName.FindAllStringSubmatch(err.Error(), -1) {
			missing = append(missing, "--"+m[1])
		}
		return Usagef("missing %s", strings.Join(missing, " and ")), true
	}
	return nil, false
}

// CheckUsage turns errors in the arguments of c and its subcommands into usage errors.
func CheckUsage(c *cobra.Command) {
	if c.HasSubCommands() && !c.Runnable() {
		c.RunE = listSubcommands
	}
	if check := c.Args; check != nil {
		c.Args = func(cmd *cobra.Command, args []string) error {
			if err := check(cmd, args); err != nil {
				if strings.Contains(err.Error(), "arg(s)") { // cobra's wording
					err = fmt.Errorf("got %s", Counted(len(args), "argument"))
				}
				return Usagef("%w, usage: %s", err, cmd.UseLine())
			}
			if i := slices.Index(args, ""); i >= 0 {
				return Usagef("argument %d is empty (an unset variable?), usage: %s", i+1, cmd.UseLine())
			}
			return nil
		}
	}
	for _, sub := range c.Commands() {
		CheckUsage(sub)
	}
}

// listSubcommands runs a command that only has subcommands: it prints the help, or rejects
// an unknown subcommand.
func listSubcommands(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return cmd.Help()
	}
	var names []string
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return Usagef("unknown command %q for %q: use one of %s", args[0], cmd.CommandPath(), strings.Join(names, ", "))
}

// wantedValues describes the values of pflag's own types. The errors of ours begin with "want".
var wantedValues = map[string]string{
	"int":    "want a whole number, such as 10",
	"int64":  "want a whole number, such as 10",
	"uint32": "want a whole number, 0 or more, such as 10",
	"uint64": "want a whole number, 0 or more, such as 10",
	"bool":   "want true or false",
}

// FlagMessage says which values a flag accepts.
func FlagMessage(err error) error {
	wrong, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return err
	}

	flag, reason := wrong.GetFlag(), wrong.Unwrap().Error()
	if !strings.HasPrefix(reason, "want ") {
		reason = cmp.Or(wantedValues[flag.Value.Type()], reason)
	}
	return fmt.Errorf("--%s %s: %s", flag.Name, wrong.GetValue(), reason)
}

// Counted writes a number with its noun: 1 video, 2 videos.
func Counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
