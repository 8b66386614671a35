package speech

import (
	"fmt"
	"math"
	"strings"
	"time"
	"unicode"

	"github.com/rivo/uniseg"

	"github.com/streamgate/streamgate/origin/media/caption"
)

const (
	// lineWidth is in columns, of which a Chinese or Japanese character takes two.
	lineWidth   = 42
	longestCue  = 7 * time.Second
	shortestCue = time.Second
	// A pause of longPause ends a cue, so that no word is shown long before it is said.
	longPause = 600 * time.Millisecond
	// wholeSentence is the width from which a sentence has a cue to itself.
	wholeSentence = 16
	// stuckAfter is how often in a row a line must come to count as a model's loop.
	stuckAfter = 4
	// longestLine is over how many segments a server may spread that line.
	longestLine = 3
	maxNotes    = 20
)

// Cues makes the captions of a whole video. The notes say what was left out, and quote nothing.
func Cues(passages []Passage) (cues []caption.Cue, notes []string) {
	passages, notes = withoutLoops(passages)
	for _, p := range passages {
		for rest := tokensOf(p); len(rest) > 0; {
			n := fittingOneCue(rest)
			to := min(rest[n-1].to, rest[0].from+longestCue)
			cues = append(cues, caption.Cue{From: rest[0].from.Round(time.Millisecond), To: to.Round(time.Millisecond), Text: textOf(rest[:n])})
			rest = rest[n:]
		}
	}

	// Short cues stay for longer if there is room. Words with the same time give one a millisecond, and move the next.
	for i := range cues {
		if i > 0 {
			cues[i].From = max(cues[i].From, cues[i-1].To)
		}
		cues[i].To = max(cues[i].To, cues[i].From+shortestCue)
		if i+1 < len(cues) {
			cues[i].To = max(min(cues[i].To, cues[i+1].From), cues[i].From+time.Millisecond)
		}
	}
	return cues, notes
}

func withoutLoops(all []Passage) (kept []Passage, notes []string) {
	texts := make([]string, len(all))
	for i, p := range all {
		texts[i] = essence(p.Text)
	}

	for i := 0; i < len(all); {
		n, times := loopAt(texts[i:])
		switch {
		case n == 0:
			kept, n = append(kept, all[i]), 1
		case len(notes) < maxNotes:
			notes = append(notes, fmt.Sprintf("from %s to %s, one line came %d times in a row and was left out: check that part",
				clock(all[i].From), clock(all[i+n-1].To), times))
		case len(notes) == maxNotes:
			notes = append(notes, "later lines that repeat were left out too")
		}
		i += n
	}
	return kept, notes
}

// loopAt returns how many of the first texts are one line that repeats, and how often; 0 if none does.
func loopAt(texts []string) (n, times int) {
	for period := 1; period <= longestLine; period++ {
		n = period
		for n < len(texts) && texts[n] == texts[n-period] {
			n++
		}
		if times = n / period; times >= stuckAfter {
			return times * period, times
		}
	}
	return 0, 0
}

// essence is a text without case, spaces and punctuation.
func essence(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || unicode.IsPunct(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}

func clock(d time.Duration) string {
	s := int(d / time.Second)
	return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
}

// token is a text within which no line breaks, with the space after it.
type token struct {
	text     string
	from, to time.Duration
}

func widthOf(tokens []token) int { return uniseg.StringWidth(join(tokens)) }

func join(tokens []token) string {
	var text strings.Builder
	for _, t := range tokens {
		text.WriteString(t.text)
	}
	return strings.TrimSpace(text.String())
}

// tokensOf splits a passage where Unicode allows a line to break, which covers scripts without spaces.
func tokensOf(p Passage) (tokens []token) {
	text := strings.Join(strings.FieldsFunc(p.Text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
	total, before := float64(max(lettersIn(text), 1)), 0
	for state := -1; text != ""; {
		var word string
		word, text, _, state = uniseg.FirstLineSegmentInString(text, state)
		for _, part := range splitLong(word) {
			after := before + lettersIn(part)
			tokens = append(tokens, token{part, p.timeAt(float64(before)/total, true), p.timeAt(float64(after)/total, false)})
			before = after
		}
	}
	return tokens
}

// splitLong breaks what is wider than a line, such as Thai, between two characters.
func splitLong(word string) (parts []string) {
	if uniseg.StringWidth(strings.TrimSpace(word)) <= lineWidth {
		return []string{word}
	}

	for characters := uniseg.NewGraphemes(word); characters.Next(); {
		parts = append(parts, characters.Str())
	}
	return parts
}

// timeAt returns when a share of a passage's letters has been said. Between two words, that is the start of the later one
// if isStart is set, and otherwise the end of the earlier one.
func (p Passage) timeAt(share float64, isStart bool) time.Duration {
	if len(p.Words) == 0 {
		return p.From + time.Duration(share*float64(p.To-p.From))
	}

	total := 0
	for _, w := range p.Words {
		total += w.Letters
	}
	letter := int(math.Round(share * float64(total)))
	for _, w := range p.Words {
		if letter < w.Letters || (letter == w.Letters && !isStart) {
			return w.From + (w.To-w.From)*time.Duration(letter)/time.Duration(w.Letters)
		}
		letter -= w.Letters
	}
	return p.Words[len(p.Words)-1].To
}

// fittingOneCue returns how many tokens the next cue takes, at least one.
func fittingOneCue(tokens []token) int {
	n := 1
	for ; n < len(tokens); n++ {
		last, next := tokens[n-1], tokens[n]
		endsSentence := strings.TrimRight(last.text, " ") != strings.TrimRight(last.text, " .?!。？！")
		isOver := next.from-last.to >= longPause || (endsSentence && widthOf(tokens[:n]) >= wholeSentence)
		if isOver {
			return n
		}

		_, fits := lineBreak(tokens[:n+1])
		if fits && next.to-tokens[0].from <= longestCue {
			continue
		}
		if isLeftOver := len(tokens)-n <= 2 && widthOf(tokens[n:]) < wholeSentence; isLeftOver { // it would only flash
			return min(n, (len(tokens)+1)/2)
		}
		return n
	}
	return n
}

// lineBreak returns how many tokens the first line has, so that both are about as wide.
func lineBreak(tokens []token) (first int, fits bool) {
	first, widest := len(tokens), widthOf(tokens)
	if widest <= lineWidth {
		return first, true
	}

	for n := 1; n < len(tokens); n++ {
		if wider := max(widthOf(tokens[:n]), widthOf(tokens[n:])); wider < widest {
			first, widest = n, wider
		}
	}
	return first, widest <= lineWidth
}

// textOf returns the payload of a WebVTT cue, in which speech is never markup.
func textOf(tokens []token) string {
	first, _ := lineBreak(tokens)
	lines := strings.TrimSpace(join(tokens[:first]) + "\n" + join(tokens[first:]))
	return strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(lines)
}
