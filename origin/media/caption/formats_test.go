package caption

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// formatCase is a file for a video of one minute at 25 frames a second.
type formatCase struct {
	name, file string
	want       string // captions as "start-end text", separated by " | "; ^ marks the top
	notes      string // their lines, with - for left out and ~ for changed
}

const assEvents = "[Events]\nFormat: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text\n"

func ttml(parameters, body string) string {
	return `<tt xmlns="http://www.w3.org/ns/ttml" ` + parameters + ">\n" + body + "</tt>"
}

func formatCases() []formatCase {
	return []formatCase{
		{"a line of one space", "WEBVTT\nKind: captions\n\n00:01.000 --> 00:02.000\n \nraise<00:01.500><c> it</c>\n\n00:02.000 --> 00:03.000\n \n \n\n00:04.000 --> 00:05.000\n \nnow", "1-2 raise it | 4-5 now", "-6 -8"},
		{"WebVTT blocks", "WEBVTT\n\nNOTE check\n\nintro\n00:01.000 --> 00:02.000 line:1\n<v.loud Ann>Hi\n\nstray\nwords\n\n2\n00:03.000 --> 00:04.000\n<lang fr>Oui</lang>", "1-2 ^Hi | 3-4 Oui", "-3 -5 -6 -7 -9"},
		{"WebVTT without empty lines", "WEBVTT\n00:01.000 --> 00:02.000\n12\n00:03.000 --> 00:04.000\nb", "1-2 12 | 3-4 b", ""},
		{"a text that looks like times", "WEBVTT\n\n00:01.000 --> 00:02.000\n10:00:00 - 11:00:00\n\n00:03.000 --> 00:04.000\n9:30:00 – 9:45:00\nlunch",
			"1-2 10:00:00 - 11:00:00 | 3-4 9:30:00 – 9:45:00\nlunch", ""},
		{"rounded milliseconds", "1\n00:00:01,1000 --> 00:00:03,000\na\n\n2\n00:00:04,000 --> 00:00:59,1000\nb", "2-3 a | 4-60 b", "~2 ~6"},
		{"long fractions", "1\n00:00:01.1000 --> 00:00:02.2500\na\n\n2\n00:00:03.123456 --> 00:00:04\nb", "1.1-2.25 a | 3.123-4 b", ""},
		{"other separators", "1\n00:00:01:500 –> 00.00.02,000\na\n\n2\n00: 00: 03,000 -> 00：00：04，000\nb\n\n3\n5.5 --> 6\nc", "1.5-2 a | 3-4 b | 5.5-6 c", "~10"},
		{"frames", "1\n00:00:01:05 --> 00:00:02;20\na", "1.2-2.8 a", "~2"},
		{"text after the times", "[00:01.000 --> 00:02.000]  a\n[00:02.000 --> 00:03.000]  b", "1-2 a | 2-3 b", ""},
		{"doubled line ends", "1\n\n00:00:01,000 --> 00:00:02,000\n\na\n\n\n\n2\n\n00:00:03,000 --> 00:00:04,000\n\nb", "1-2 a | 3-4 b", ""},
		{"numbers as text", "1\n00:00:01,000 --> 00:00:02,000\n1984\n\n2\n00:00:03,000 --> 00:00:04,000\n3\n3\n00:00:05,000 --> 00:00:06,000\n2", "1-2 1984 | 3-4 3 | 5-6 2", ""},
		{"damaged times", "Title\n\n1\n00:00:01,000 --> 00:00:02,000\na\n\n2\n00:00:O3,000 --> 00:00:04,000\nb\n\n3\n00:00:05,000 00:00:06,000\nc", "1-2 a", "-1 -8 -12"},
		{"negative times", "1\n-00:00:03,000 --> -00:00:02,000\na\n\n2\n00:00:-1,500 --> 00:00:02,000\nb", "0-2 b", "-2 ~6"},
		{"an end before the start", "1\n00:00:05,000 --> 00:00:01,000\na\n\n2\n00:00:07,000 --> 00:00:08,000\nb", "5-7 a | 7-8 b", "~2"},
		{"ten hours", "1\n09:59:50,000 --> 09:59:55,000\nslate\n\n2\n10:00:01,000 --> 10:00:02,000\na", "1-2 a", "~2 -2"},
		{"past the end", "1\n00:00:58,000 --> 00:01:05,000\na\n\n2\n01:00:10,000 --> 01:00:12,000\nb", "58-65 a | 3610-3612 b", "~2 -6"},
		{"a line in another encoding", oneCaption("é") + "\n2\n00:00:03,000 --> 00:00:04,000\nü\n\xe0 la", "1-2 é | 3-4 ü\nà la", "~8"},
		{"SBV", "0:00:01.000,0:00:02.000\na[BR]b\n\n0:00:03.000,0:00:04.000\n7\n0:00:0x.000,0:00:06.000\nc", "1-2 a\nb | 3-4 7", "-6"},
		{"text in the header", "WEBVTT\nKind: captions\nlost\nwords\n\n00:03.000 --> 00:04.000\nb", "3-4 b", "-3 -4"},
		{"a year before a missing number", "1\n00:00:01,000 --> 00:00:02,000\nin\n1984\n00:00:03,000 --> 00:00:04,000\nb",
			"1-2 in\n1984 | 3-4 b", ""},
		{"a converter's line break", oneCaption(`the keel\Nthe ribs`), "1-2 the keel\nthe ribs", "~3"},
		{"a folder", oneCaption(`App\Notes`), `1-2 App\Notes`, ""},
		{"encoded twice", oneCaption("itâ€™s a cafÃ©"), "1-2 it’s a café", "~3"},
		{"encoded once", oneCaption("SÃO, château"), "1-2 SÃO, château", ""},
		{"SubViewer", "[INFORMATION]\n\n00:00:01.50,00:00:02.25\na[br]b", "1.5-2.25 a\nb", "-1"},
		{"ASS braces", assEvents + `Dialogue: 0,0:00:01.00,0:00:02.00,,,0,0,0,,{=2}a, b{too literal?}{}\N{\b700\blur2}c{\r} \{d\}` + "\nComment: 0,0:00:01.00,0:00:02.00,,,0,0,0,,old", "1-2 a, b\n<b>c</b> {d}", "-3 -3 -4"},
		{"ASS drawings and layers", assEvents + `Dialogue: 0,0:00:01.00,0:00:02.00,,,0,0,0,,{\p1}m 0 0 l 9 9{\p0}EXIT` + "\n" + `Dialogue: 1,0:00:01.00,0:00:02.00,,,0,0,0,,{\i1}EXIT` + "\nDialogue: 1,0:00:03.00,broken", "1-2 EXIT", "-3 -4 -5"},
		{"SSA styles", "[V4 Styles]\nFormat: Name, Italic, Alignment\nStyle: Sign,-1,6\n[Events]\nFormat: Marked, Start, End, Style, Text\nDialogue: Marked=0,0:00:01.00,0:00:02.00,Sign,a", "1-2 ^<i>a</i>", "-3"},
		{"MicroDVD", "{1}{1}12,5\n{25}{50}{y:i}a|b\n{50}{75}{Y:b}c|/d\n{100}{}e\nrubbish", "2-4 <i>a</i>\nb | 4-6 <b>c\n<i>d</i></b> | 8-13 e", "~4 -5"},
		{"terminal colours and a stray zero", "\x1b[32m{25}{50}a\x00b\x1b[0m", "1-2 ab", "-1 ~1"},
		{"MicroDVD without a rate", "{25}{50}24\n{50}{75}{c:$0000ff}b", "1-2 24 | 2-3 b", "~1 -2"},
		{"TTML times", ttml(`ttp:frameRate="50" ttp:tickRate="10000000"`, `<body><div><p begin="00:00:01:25" end="100f">a</p><p begin="30000000t" dur="500ms">b</p></div><div begin="0.5m"><p begin="1s" end="9s" dur="2s">c</p></div></body>`), "1.5-2 a | 3-3.5 b | 31-33 c", ""},
		{"TTML in sequence", ttml("", `<body><div timeContainer="seq"><p dur="2s">a</p><p begin="1s" dur="2s">b</p></div></body>`), "0-2 a | 3-5 b", ""},
		{"TTML timecode", ttml(`ttp:timeBase="smpte" ttp:frameRate="30" ttp:frameRateMultiplier="1000 1001"`, `<body><p begin="10:00:01:00" end="10:00:02:00">a</p></body>`), "1.001-2.002 a", "~2"},
		{"TTML drop frame", ttml(`ttp:timeBase="smpte" ttp:frameRate="30" ttp:frameRateMultiplier="1000 1001" ttp:dropMode="dropNTSC"`, `<body><p begin="00:00:59:00" end="00:01:00:02">a</p></body>`), "59.059-60.06 a", ""},
		{"TTML spans", ttml("", `<head><style xml:id="i" tts:fontStyle="italic"/><style xml:id="j" style="i j"/><region xml:id="r" tts:displayAlign="before"/></head>`+
			"<body><p region='r' begin='1s' end='2s'>\n  a <span style='j'> b <span tts:fontWeight='bold'>c</span></span>\n <br/> &lt;i&gt; R&D&nbsp;x\n</p></body>"), "1-2 ^a <i>b <b>c</b></i>\n&lt;i&gt; R&amp;D\u00a0x", ""},
		{"TTML timed spans", ttml("", `<body><p begin="1s" end="4s">a <span begin="1s">b</span><span begin="9s">late</span></p>`+"\n<p>never</p>\n<p begin='soon'>c</p></body>"), "1-2 a | 2-4 a b", "-2 -3 -4"},
		{"TTML ruby", ttml("", `<body><p end="1s"><span tts:ruby="container"> <span tts:ruby="base">船</span> <span tts:ruby="text">ふね</span></span>だ</p></body>`), "0-1 <ruby>船<rt>ふね</rt></ruby>だ", ""},
		{"DFXP in two languages", "<?xml version='1.0' encoding='ISO-8859-1'?><!-- x -->\n<tt:tt xmlns:tt='http://www.w3.org/2006/10/ttaf1'><tt:body><tt:div xml:lang='fr'><tt:p begin='1' end='2'>\xe9t\xe9</tt:p></tt:div>\n<tt:div xml:lang='de'><tt:p begin='1' end='2'>Sommer</tt:p></tt:div></tt:body></tt:tt>", "1-2 été", "-3"},
	}
}

func summary(cues []Cue, r Report) (captions, notes string) {
	var all, lines []string
	for _, c := range cues {
		all = append(all, fmt.Sprintf("%v-%v %s%s", inSeconds(c.From), inSeconds(c.To), map[bool]string{true: "^"}[c.Top], c.Text))
	}
	for _, n := range r.Notes {
		lines = append(lines, fmt.Sprintf("%s%d", map[bool]string{true: "-", false: "~"}[n.Kind == leftOut], n.Line))
	}
	return strings.Join(all, " | "), strings.Join(lines, " ")
}

func TestEachFormatIsReadAndItsLossesReported(t *testing.T) {
	for _, c := range formatCases() {
		for _, end := range []string{"\n", "\r\n"} {
			cues, report, err := ParseFile([]byte(strings.ReplaceAll(c.file, "\n", end)), Options{VideoLength: time.Minute, VideoRate: 25})
			if got, notes := summary(cues, report); err != nil || got != c.want || notes != c.notes {
				t.Errorf("%s: %q with notes %q, want %q with %q; %v %+v", c.name, got, notes, c.want, c.notes, err, report.Notes)
				break
			}
		}
	}
}

func TestTimelineIsMovedOnlyIfThatFitsTheVideo(t *testing.T) {
	const file = "01:00:05,000 --> 01:00:06,000\na\n\n02:20:00,000 --> 02:20:01,000\nb"
	none, back := time.Duration(0), -time.Hour-time.Second
	for name, c := range map[string]struct {
		o           Options
		want, notes string
	}{
		"a film of 90 minutes": {Options{VideoLength: 90 * time.Minute}, "5-6 a | 4800-4801 b", "~1"},
		"three hours":          {Options{VideoLength: 3 * time.Hour}, "3605-3606 a | 8400-8401 b", ""},
		"an unknown length":    {Options{}, "3605-3606 a | 8400-8401 b", "-1"},
		"told not to":          {Options{VideoLength: time.Minute, Shift: &none}, "3605-3606 a | 8400-8401 b", "-1 -4"},
		"told how far":         {Options{Shift: &back}, "4-5 a | 4799-4800 b", ""},
	} {
		cues, report, err := ParseFile([]byte(file), c.o)
		if got, notes := summary(cues, report); err != nil || got != c.want || notes != c.notes {
			t.Errorf("%s: %q with notes %q, %v", name, got, notes, err)
		}
	}
}

func TestRefusalsNameTheCause(t *testing.T) {
	for file, want := range map[string]string{
		"00:12:00,000 --> 00:12:01,000\na":       "begin at 00:12:00.000, after the video ends at 00:01:00.000",
		"1\n00:00:01,000 --> soon\na":            "line 2: the times cannot be read",
		"{25}{50}a":                              "states no frame rate",
		"<tt>\n<body><p begin='1s":               "line 2: the TTML is not well-formed",
		"<tt>" + strings.Repeat("<div>", 40):     "nested more than",
		"\n":                                     "the file is empty",
		"<SAMI><BODY>":                           "SAMI is not supported",
		"\x00\x00\x01\xba\x44":                   "pictures",
		oneCaption(strings.Repeat("&", 300_000)): "limit 1048576",
	} {
		if _, _, err := ParseFile([]byte(file), Options{VideoLength: time.Minute}); err == nil || !strings.Contains(fault.Detail(err), want) {
			t.Errorf("%.40q: %v, want %q", file, err, want)
		}
	}
}

func TestRepeatedNotesAreSummedUp(t *testing.T) {
	file := assEvents + strings.Repeat("Comment: 0,0:00:01.00,0:00:02.00,,,0,0,0,,old\n", 500) + "Dialogue: 0,0:00:01.00,0:00:02.50,,,0,0,0,,a<b\nDialogue: broken"
	_, r, err := ParseFile([]byte(file), Options{})
	if err != nil || len(r.Notes) != 21 || r.Notes[19].Reason != "comments are not shown (and 480 more, up to line 502)" || r.Notes[20].Line != 504 {
		t.Fatalf("%+v, %v", r.Notes, err)
	}
	if r.Format != "SubStation Alpha" || r.Encoding != "utf-8" || r.Count != 1 || r.Start != 1 || r.End != 2.5 || r.Preview[0] != (Sample{1, 2.5, "a<b", "a&lt;b"}) {
		t.Errorf("%+v", r)
	}
}
