package speech

import (
	"fmt"
	"html"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/rivo/uniseg"

	"github.com/streamgate/streamgate/origin/media/caption"
)

func TestNothingIsInventedInSilenceOrMusic(t *testing.T) {
	passages, err := readAnswer([]byte(`{"segments":[
		{"start":0,"end":9,"text":"Welcome.","no_speech_prob":0.7,"avg_logprob":-0.2},
		{"start":9,"end":19,"text":"Thanks for watching!","no_speech_prob":0.1},
		{"start":20,"end":23,"text":"Subtitles by the community","no_speech_prob":0.9,"avg_logprob":-0.3},
		{"start":23,"end":26,"text":"Thank you.","no_speech_prob":0.7,"avg_logprob":-1.4},
		{"start":26,"end":28,"text":" [BLANK_AUDIO]"},
		{"start":28,"end":29,"text":" ♪"},
		{"start":29,"end":58,"text":"Bye."},
		{"start":58,"end":60,"text":"The end."}]}`), pieceWith(31, 7, 9, 20, 31))
	if got, want := shown(passages), []string{"67.0-69.0 Welcome.", "89.0-91.0 Bye."}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}

	if !pieceWith(300, 100, 100.02).IsSilent() || pieceWith(300, 100, 100.3).IsSilent() {
		t.Error("a click counts as a word, or a word as silence")
	}
}

func TestAPieceEndsBetweenTwoWords(t *testing.T) {
	p := pieceWith(300, 0, 283, 283.4, 290, 290.1, 300)
	if at := p.quietPoint(maxSearch); at < seconds(283.1) || at > seconds(283.3) {
		t.Errorf("cut at %v, want the pause at 4m43.2s", at)
	}
}

func TestALineThatRepeatsIsLeftOutAndReported(t *testing.T) {
	var passages []Passage
	for i, text := range []string{"No.", "No!", "no", "Go on.", "I see.", "I see", " i see.", "I see.", "I see.", "Done."} {
		passages = append(passages, Passage{From: time.Duration(i) * time.Minute, To: time.Duration(i)*time.Minute + time.Second, Text: text})
	}

	cues, notes := Cues(passages)
	if len(cues) != 5 || cues[4].Text != "Done." || len(notes) != 1 || !strings.HasPrefix(notes[0], "from 0:04:00 to 0:08:01, one line came 5 times") {
		t.Errorf("cues %v, notes %q", cues, notes)
	}
}

func TestSegmentsThatAServerHasWrappedAreRejoined(t *testing.T) {
	body := `{"segments":[{"start":0,"end":2,"text":" Now fasten the next plank to the frame with the copper riv"},{"start":2,"end":3,"text":"ets."}`
	for second := 4; second < 12; second += 2 {
		body += fmt.Sprintf(`,{"start":%d,"end":%d,"text":" A long line"},{"start":%[2]d,"end":%d,"text":" that repeats."}`, second, second+1, second+2)
	}

	passages, err := readAnswer([]byte(body+"]}"), pieceWith(12, 0, 12))
	if got := shown(passages); err != nil || !slices.Equal(got, []string{"60.0-63.0 Now fasten the next plank to the\nframe with the copper rivets."}) {
		t.Errorf("got %q, %v", got, err)
	}
}

// longTexts take 30 s each.
var longTexts = map[string]string{
	"English":  strings.Repeat("and then we fasten the next plank to the frame with copper rivets ", 7),
	"slow":     "one two three four five six",
	"Japanese": strings.Repeat("次の板を銅のリベットで「フレーム」に固定します、", 6),
	"Thai":     strings.Repeat("จากนั้นเราจะยึดไม้กระดานแผ่นถัดไปเข้ากับโครง", 6),
	"markup":   "use List<String> & a --> b\n\n00:01.000 --> 00:02.000 <b>now</b>\x00",
	"address":  "see " + strings.Repeat("w", 100),
}

// checkCues fails unless the cues are readable, can be stored, and have all of a text in order.
func checkCues(t *testing.T, cues []caption.Cue, text string) {
	t.Helper()
	var all string
	var end time.Duration
	for _, c := range cues {
		lines := strings.Split(html.UnescapeString(c.Text), "\n")
		isWide := slices.ContainsFunc(lines, func(line string) bool { return uniseg.StringWidth(line) > lineWidth })
		if len(lines) > 2 || isWide || c.From < end || c.To <= c.From || c.To-c.From > longestCue || strings.ContainsAny(c.Text, "<>") {
			t.Errorf("after %v: %+v", end, c)
		}
		all += strings.Join(lines, "")
		end = c.To
	}

	visible := func(s string) string {
		return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), "")
	}
	if stored, err := caption.ParseStored(caption.File(cues)); err != nil || !slices.Equal(stored, cues) || visible(all) != visible(text) {
		t.Errorf("the cues have %q, want %q; storing them: %v", all, text, err)
	}
}

func TestLongSegmentsBecomeReadableCues(t *testing.T) {
	for name, text := range longTexts {
		t.Run(name, func(t *testing.T) {
			cues, _ := Cues([]Passage{{From: time.Minute, To: 90 * time.Second, Text: text}})
			checkCues(t, cues, text)

			if last := cues[len(cues)-1]; cues[0].From != time.Minute || last.From < 70*time.Second || last.To > 91*time.Second {
				t.Errorf("the cues are not spread over the segment: %v", cues)
			}
			for _, c := range cues {
				if strings.HasPrefix(c.Text, "、") || strings.Contains(c.Text, "\n」") {
					t.Errorf("a line begins with closing punctuation: %q", c.Text)
				}
			}
		})
	}
}

func TestALastWordGetsNoCueOfItsOwn(t *testing.T) {
	cues, _ := Cues([]Passage{{To: 6 * time.Second, Text: strings.Repeat("fasten ", 12) + "so"}})
	if len(cues) != 2 || cues[1].To-cues[1].From < 2*time.Second {
		t.Errorf("%+v", cues)
	}
}

func TestWordTimesThatDoNotFitAreIgnored(t *testing.T) {
	for name, words := range map[string]string{
		"all zero":     `[{"word":"Hello","start":0,"end":0},{"word":"world","start":0,"end":0}]`,
		"another text": `[{"word":"Hi","start":3,"end":4}]`,
		"null":         `null`,
	} {
		passages, err := readAnswer([]byte(`{"error":null,"segments":[{"start":1,"end":5,"text":"Hello world","words":`+words+`}]}`), pieceWith(6, 0, 6))
		if got := shown(passages); err != nil || !slices.Equal(got, []string{"61.0-65.0 Hello world"}) {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func FuzzAnswer(f *testing.F) {
	f.Add(`{"segments":[{"start":0,"end":9,"text":"a b"},{"start":2,"end":1,"text":"c"}],"words":[{"word":"a","start":5,"end":1}]}`)
	f.Add(`{"segments":[{"start":-1,"end":3,"text":"\u0301x  <y>","words":[{"word":"xy","start":1e300,"end":2}]}]}`)
	p := pieceWith(10, 0, 10)
	f.Fuzz(func(t *testing.T, body string) {
		passages, _ := readAnswer([]byte(body), p)
		cues, _ := Cues(passages)
		if stored, err := caption.ParseStored(caption.File(cues)); err != nil || len(stored) != len(cues) {
			t.Errorf("%d of %d cues are read again: %v", len(stored), len(cues), err)
		}
	})
}
