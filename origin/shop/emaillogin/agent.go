package emaillogin

import "strings"

// Agent helps customers tell their devices apart. Both fields come from closed lists, and are empty if unknown.
type Agent struct {
	Browser string `json:"browser,omitempty"`
	System  string `json:"system,omitempty"`
}

// marker is a part of a User-Agent, and the name that it stands for.
type marker struct{ part, name string }

// The first match counts: most browsers also claim to be Chrome or Safari.
var (
	browsers = []marker{
		{"Instagram", "Instagram"}, {"FBAN", "Facebook"}, {"FBAV", "Facebook"}, {"musical_ly", "TikTok"},
		{"Edg", "Edge"}, {"OPR/", "Opera"}, {"SamsungBrowser", "Samsung Internet"}, {"Firefox", "Firefox"}, {"FxiOS", "Firefox"},
		{"CriOS", "Chrome"}, {"Chrome", "Chrome"}, {"Safari", "Safari"},
	}
	systems = []marker{
		{"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Android", "Android"}, {"Windows", "Windows"}, {"CrOS", "ChromeOS"},
		{"Macintosh", "Mac"}, {"Tizen", "TV"}, {"Web0S", "TV"}, {"Linux", "Linux"},
	}
)

func agentOf(userAgent string) Agent {
	first := func(all []marker) string {
		for _, m := range all {
			if strings.Contains(userAgent, m.part) {
				return m.name
			}
		}
		return ""
	}
	return Agent{Browser: first(browsers), System: first(systems)}
}
