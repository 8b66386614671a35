package title_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
)

func TestLimitIsTheSameInEveryScript(t *testing.T) {
	for name, character := range map[string]string{
		"Latin": "a", "Cyrillic": "ж", "Chinese": "影", "emoji": "🎬", "family": "👨‍👩‍👧‍👦", "couple": "👩🏽‍❤️‍💋‍👨🏻",
		"flag": "🇫🇷", "Scotland": "🏴\U000E0067\U000E0062\U000E0073\U000E0063\U000E0074\U000E007F", "Devanagari": "कि", "Devanagari, joined": "क्षि", "Bengali": "স্ত্রী", "Arabic with vowels": "مَّ", "Korean in parts": "\u1112\u1161\u11ab", "accent of its own": "e\u0301",
	} {
		t.Run(name, func(t *testing.T) {
			if err := title.Check("title", strings.Repeat(character, 200)); err != nil {
				t.Error(err)
			}
			err := title.Check("/title", strings.Repeat(character, 201))
			if fault.KindOf(err) != fault.Invalid || fault.FieldOf(err) != "/title" {
				t.Errorf("201 characters: %v", err)
			}
		})
	}
}

func TestInvisibleTitlesAreRejected(t *testing.T) {
	for name, text := range map[string]string{
		"empty": "", "a space": " ", "spaces of Chinese and Korean": "\u3000\u3164", "marks alone": "\u200e\u200b\u200d", "not UTF-8": "caf\xe9", "line feed": "a\nb", "reversed text": "a\u202egpj.exe", "hidden tags": "a\U000E0067\U000E0062",
		"noncharacter": "a\uFFFF", "reserved for invisible characters": "a\U000E0FFF",
		"one letter with 5,000 accents": "a" + strings.Repeat("\u0301", 5000),
	} {
		if err := title.Check("title", text); fault.KindOf(err) != fault.Invalid || err == nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, text := range []string{"映画\u3000第一話", "Qui\u202f?", "می\u200cخواهم", "❤️", "לומדים C++\u200e היום", "ภาษา\u200bไทย", "\U0001FAE9", "\uf8ff Event"} {
		if err := title.Check("title", text); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestTitleOfAFileHasNoFolderAndExtension(t *testing.T) {
	for path, want := range map[string]string{
		"film.mp4":                             "film",
		"/home/ana/Secret project/My film.mkv": "My film",
		`C:\Users\Ana\Videos\Été à Nice.MOV`:   "Été à Nice",
		`\\nas\films/mixed\映画　第一話.webm`:        "映画　第一話",
		"../up/фильм.m4v":                      "фильм",
		"Dr. Strangelove":                      "Dr. Strangelove",
		"Version 2.0":                          "Version 2.0",
		"Mr.Robot":                             "Mr.Robot",
		"trailer.final.mp4":                    "trailer.final",
		".mp4":                                 ".mp4",
		"a\x00b\u202ec.mp4":                    "abc",
		"caf\xe9.mp4":                          "caf\uFFFD",
		"🏳️‍🌈.mp4":                             "🏳️‍🌈",
		"\u200eWhatsApp Video.mp4":             "WhatsApp Video", // as iPhones name them
		"/films/":                              title.Untitled,
		"\u3164.mp4":                           title.Untitled,
		"\u200e\u200b .mov":                    title.Untitled,
		"":                                     title.Untitled,
		"Screen Recording 2024-05-01 at 3.15.22\u202fPM.mov": "Screen Recording 2024-05-01 at 3.15.22\u202fPM",
		"Screen Recording 2024-05-01 at 3.15.22\u202fPM":     "Screen Recording 2024-05-01 at 3.15.22\u202fPM",
		"運動会\u3000二〇二四.MTS":                                  "運動会\u3000二〇二四",
		"Été\u00a0: la plage.m2ts":                           "Été\u00a0: la plage",
		"E\u0301te\u0301.webm":                               "E\u0301te\u0301", // as macOS takes accents apart
		"ᄒ\u1161\u11ab국.divx":                                "ᄒ\u1161\u11ab국",
		"🇯🇵🇫🇷.mpeg":                                          "🇯🇵🇫🇷",
		"\U0001FAE9 tired.mov":                               "\U0001FAE9 tired", // an emoji of 2024
		"\uf8ff Event.mov":                                   "\uf8ff Event",
		"לומדים C++\u200e היום.mp4":                          "לומדים C++\u200e היום",
		"حفل زفاف ٢٠٢٤.3gp":                                  "حفل زفاف ٢٠٢٤",
		"\u202aC:\\a\\b.mp4":                                 "b",           // copied from Windows' properties
		"half \xed\xa0\xbd.mp4":                              "half \uFFFD", // of an emoji, as Windows may cut it
		`AC\DC live.flv`:                                     `AC\DC live`,
		"AC/DC:live.flv":                                     "DC:live",
		"film.mp4 ":                                          "film",
		"J.F.K":                                              "J.F.K",
		strings.Repeat("影", 230) + ".mp4":                    strings.Repeat("影", 200),
	} {
		if got := title.FromFile(path); got != want {
			t.Errorf("%q: %q, want %q", path, got, want)
		}
	}
}

func FuzzTitleOfAFileIsValid(f *testing.F) {
	for _, s := range []string{"film.mp4", `C:\a\b.mp4`, "a\xff\u202e.mkv", ". .", "🏴\U000E0067/x\U000E0067", "\u200d👩.mp4"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, path string) {
		got := title.FromFile(path)
		if strings.Contains(got, "/") {
			t.Fatalf("%q keeps a folder: %q", path, got)
		}
		if err := title.Check("title", got); err != nil {
			t.Fatalf("%q gives %q: %v", path, got, err)
		}
	})
}

func TestShortTitlesEndWithAnEllipsis(t *testing.T) {
	for text, want := range map[string]string{"映画第一話": "映画第一話", "映画第一話の": "映画第一…", "👨‍👩‍👧👨‍👩‍👧🇩🇪🇯🇵e\u0301f": "👨‍👩‍👧👨‍👩‍👧🇩🇪🇯🇵…", "": ""} {
		if got := title.Short(text, 5); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestExcerptsEndAtAWord(t *testing.T) {
	for text, want := range map[string]string{
		"Oak\n and  ash\r\n\r\nElm": "Oak and ash",
		"Steam the oak ribs":        "Steam the…",
		"Steam an oak or ash":       "Steam an oak…",
		"Oak, ash, mahogany":        "Oak, ash…",
		"船 を作るための最初の一歩を学びます":        "船 を作るための最初の一…",
	} {
		if got := title.Excerpt(text, 13); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
