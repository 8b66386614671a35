package conf

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/caarlos0/env/v11"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/duration"
)

// EnvPrefix is the prefix of all variables: STREAMGATE_EDGE_ADDR sets edge.addr.
const EnvPrefix = "STREAMGATE_"

var (
	// commandVariables tell the command line which origin to call.
	commandVariables = []string{"SERVER", "CA", "TOKEN", "TOKEN_FILE"}
	// ownVariable matches the variables of the parent process, the dev chain and the tests.
	ownVariable = regexp.MustCompile(`^STREAMGATE_(BIN|TOOLS|NETLAB|(PARENT|TEST|DEVCHAIN)(_\w*)?)=`)
	// serviceLink matches the variables that Kubernetes sets for each Service whose name begins with streamgate.
	serviceLink = regexp.MustCompile(`^\w*_(SERVICE_(HOST|PORT)(_\w+)?=|PORT_\d+_(TCP|UDP|SCTP)(_\w+)?=|PORT=(tcp|udp|sctp)://)`)
)

// ApplyVariables applies the variables in environ to c, as Load does.
func ApplyVariables(environ []string, c *Config) error {
	err := applyVariables(environ, c)
	c.normalize()
	return fault.Wrap("internal/conf.ApplyVariables", err)
}

// applyVariables applies the environment to c. An error names the variable.
func applyVariables(environ []string, c *Config) error {
	const op = "internal/conf.applyVariables"
	values := env.ToMap(environ)
	for _, f := range fields() {
		text := values[f.variable]
		if f.isDuration() && text != "" {
			d, err := duration.Parse(text)
			if err != nil {
				return fault.New(op, fault.Invalid, "%s: found %q, %w", f.variable, text, err)
			}
			values[f.variable] = d.String()
		}
		if _, notPlain := strconv.ParseInt(text, 10, 64); !f.isSize() || text == "" || notPlain == nil {
			continue
		}
		bytes, err := f.parseSize(text)
		if err != nil {
			return fault.New(op, fault.Invalid, "%s: found %q, %w", f.variable, text, err)
		}
		values[f.variable] = strconv.FormatInt(bytes, 10)
	}
	read := func(some map[string]string, c *Config) error {
		return env.ParseWithOptions(c, env.Options{Prefix: EnvPrefix, Environment: some})
	}
	err := read(values, c)
	if err == nil {
		return nil
	}
	for _, f := range fields() {
		if wrong, ok := errors.AsType[env.ParseError](read(map[string]string{f.variable: values[f.variable]}, &Config{})); ok {
			return fault.New(op, fault.Invalid, "%s: found %q, want %s", f.variable, values[f.variable], expected(wrong.Type.String()))
		}
	}
	return fault.As(op, fault.Invalid, err)
}

// SettingVariables returns the names of the variables in environ that set a setting.
func SettingVariables(environ []string) (names []string) {
	values := env.ToMap(environ)
	for _, f := range fields() {
		if values[f.variable] != "" {
			names = append(names, f.variable)
		}
	}
	return names
}

// UnknownVariables returns a warning for each STREAMGATE_* variable that has no effect. Warnings never have the
// value, which may be a secret.
func UnknownVariables(environ []string) (warnings []string) {
	for _, pair := range environ {
		name, _, _ := strings.Cut(pair, "=")
		short, ours := strings.CutPrefix(name, EnvPrefix)
		if !ours || slices.Contains(commandVariables, short) || ownVariable.MatchString(pair) || serviceLink.MatchString(pair) {
			continue
		}
		if _, known := findField(func(f field) bool { return f.variable == name }); !known {
			warnings = append(warnings, name+" is not a setting and is ignored"+variableAdvice(short))
		}
	}
	slices.Sort(warnings)
	return slices.Compact(warnings)
}

// variableAdvice returns the end of the warning about a variable, whose name is without the prefix.
func variableAdvice(name string) string {
	switch section, _, _ := strings.Cut(name, "_"); section {
	case "CHAINS":
		return ". Chains can be set only in the configuration file."
	case "CONFIG":
		return ". Name the configuration file with --config."
	}
	for _, v := range commandVariables {
		if len(name) <= maxNameLength && editDistance(plainName(name), plainName(v)) <= 1 {
			return ". Did you mean " + EnvPrefix + v + "?"
		}
	}
	hasVariable := func(f field) bool { return f.variable != "" }
	meant := nearest("", name, hasVariable)
	if section, rest, _ := strings.Cut(name, "_"); len(meant) == 0 { // perhaps the section is wrong
		meant = nearest(strings.ToLower(section)+".", rest, hasVariable)
	}
	return didYouMean(meant, func(f field) string { return f.variable + " (" + f.path + ")" })
}
