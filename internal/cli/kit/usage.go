package kit

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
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

// wrongValue matches pflag's error for a flag value that it cannot parse.
var wrongValue = regexp.MustCompile(`(?s)^invalid argument "(.*)" for "(?:-\w, )?(--[\w-]+)" flag: (.*)$`)

// FlagMessage says which values a flag accepts, because pflag's error names a Go function instead.
func FlagMessage(err error) error {
	m := wrongValue.FindStringSubmatch(err.Error())
	if m == nil {
		return err
	}
	if strings.HasPrefix(m[3], "want ") {
		return fmt.Errorf("%s %s: %s", m[2], m[1], m[3])
	}
	for sign, want := range map[string]string{
		"strconv.ParseInt":  "a whole number, such as 10",
		"strconv.ParseUint": "a whole number, 0 or more, such as 10",
		"strconv.ParseBool": "true or false",
	} {
		if strings.HasPrefix(m[3], sign) {
			return fmt.Errorf("%s %s: want %s", m[2], m[1], want)
		}
	}
	return err
}

// Counted writes a number with its noun: 1 video, 2 videos.
func Counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
