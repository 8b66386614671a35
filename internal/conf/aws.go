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
