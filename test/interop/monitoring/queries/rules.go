package main

import (
	"maps"
	"os"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// rule is an alert or a recording rule in alerts.yaml.
type rule struct {
	Alert       string            `yaml:"alert"`
	Record      string            `yaml:"record"`
	Expr        string            `yaml:"expr"`
	Labels      map[string]string `yaml:"labels"`
	Annotations map[string]string `yaml:"annotations"`
}

func readRules(path string) (out []rule, err error) {
	var file struct {
		Groups []struct {
			Rules []rule `yaml:"rules"`
		} `yaml:"groups"`
	}
	text, err := os.ReadFile(path)
	if err == nil {
		err = yaml.Unmarshal(text, &file)
	}
	for _, g := range file.Groups {
		out = append(out, g.Rules...)
	}
	return out, err
}

// clusterWide reports whether a recording rule has summed a series over all nodes. Such rules are named
// level:metric:operation, and only the level "instance" keeps the node and its region.
func clusterWide(name string) bool {
	level, _, recorded := strings.Cut(name, ":")
	return recorded && level != "instance"
}

// addRecorded adds the series of recording rules. Their labels are the level in their name, and those that the rule sets.
func (c *catalogue) addRecorded(rules []rule) {
	for _, r := range rules {
		if r.Record == "" {
			continue
		}
		level, _, _ := strings.Cut(r.Record, ":")
		c.metrics[r.Record] = metric{name: r.Record, labels: append(slices.Collect(maps.Keys(r.Labels)), level)}
		for _, value := range r.Labels {
			c.texts[value] = true
		}
	}
}
