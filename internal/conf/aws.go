package conf

import (
	"os"
	"strings"
)

// AWSVariables returns the environment variables that begin with AWS_. They say where a bucket's credentials come from if
// no file is configured, and can hold secrets.
func AWSVariables() map[string]string {
	all := map[string]string{}
	for _, pair := range os.Environ() {
		if name, value, _ := strings.Cut(pair, "="); strings.HasPrefix(name, "AWS_") {
			all[name] = value
		}
	}
	return all
}

// UseAWSVariables replaces the AWS_ variables of this process with those in environ.
func UseAWSVariables(environ []string) {
	for name := range AWSVariables() {
		_ = os.Unsetenv(name) // never fails on Linux
	}
	for _, pair := range environ {
		if name, value, _ := strings.Cut(pair, "="); strings.HasPrefix(name, "AWS_") {
			_ = os.Setenv(name, value) // fails only for a value that no process can have
		}
	}
}
