package speech

import (
	"encoding/json"
	"strings"
	"time"
	"unicode"
)

// Whisper's own rule for silence is a no_speech_prob above likelySilence and an avg_logprob below unsure. It is often
// sure of the thanks and credits that it invents, so a value above surelySilence suffices here.
const (
	likelySilence = 0.6
	surelySilence = 0.8
	unsure        = -1.0
)

// wrappedFrom is the least length of a segment that whisper.cpp has wrapped, at 60 bytes.
const wrappedFrom = 40

// overrun is how far times may exceed a piece, because Whisper pads its input to 30 s.
const overrun = 31 * time.Second

// Passage is a segment of a transcript, with the times of the video.
type Passage struct {
	From  time.Duration `json:"from"`
	To    time.Duration `json:"to"`
	Text  string        `json:"text"`
	Words []Word        `json:"words,omitempty"` // in order; empty if their times are not known
}

// Word places a word of a passage, or a part of one.
type Word struct {
	From    time.Duration `json:"from"`
	To      time.Duration `json:"to"`
	Letters int           `json:"letters"` // servers differ in spaces and punctuation, so only these are counted
}

// answer is verbose_json. OpenAI lists the words beside the segments, and whisper.cpp within them.
type answer struct {
	Text     *string
	Segments []segment
	Words    []timedWord
}

type segment struct {
	Start, End *float64
	Text       *string
	NoSpeech   float64  `json:"no_speech_prob"`
	LogProb    *float64 `json:"avg_logprob"`
	Words      []timedWord
}

type timedWord struct {
	Start, End float64
	Word       string
}

func seconds(s float64) time.Duration {
	const longest = 1e6 // keeps nonsense from overflowing
	return time.Duration(min(max(s, 0), longest) * float64(time.Second)).Round(time.Millisecond)
}

func lettersIn(text string) (n int) {
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

// readAnswer returns the passages that can have been said in a piece. Its errors quote nothing, because that may be speech.
func readAnswer(body []byte, p Piece) ([]Passage, error) {
	var a answer
	if json.Unmarshal(body, &a) != nil || (a.Text == nil && a.Segments == nil) {
		return nil, &Refusal{Reason: "the transcription server's answer is not a transcript in verbose_json: check its address"}
	}
	if len(a.Segments) == 0 && a.Text != nil && lettersIn(*a.Text) > 0 {
		return nil, &Refusal{Reason: "the transcription server's answer has no times: choose a model with verbose_json, such as whisper-1"}
	}

	var passages []Passage
	var heard time.Duration // the end of the last passage
	sound := p.loudness()
	for _, s := range rejoined(a.Segments) {
		switch {
		case s.Start == nil || s.End == nil || s.Text == nil:
			return nil, &Refusal{Reason: "a segment in the transcription server's answer lacks its start, end or text"}
		case seconds(*s.End) > p.Length()+overrun:
			return nil, &Refusal{Reason: "the times in the transcription server's answer are not seconds within the sound that was sent"}
		}

		from, to, isAudible := sound.audibleIn(max(seconds(*s.Start), heard), seconds(*s.End))
		if !isAudible || s.isNoSpeech() || lettersIn(*s.Text) == 0 {
			continue
		}

		heard = to
		passage := Passage{From: p.From + from, To: p.From + to, Text: strings.TrimSpace(*s.Text)}
		passage.place(a.wordsOf(s), p.From)
		passages = append(passages, passage)
	}
	return passages, nil
}

// rejoined undoes whisper.cpp's wrapping of segments within a word. Each word of its text begins with a space.
func rejoined(segments []segment) (out []segment) {
	for _, s := range segments {
		isComplete := s.Text != nil && s.End != nil
		if len(out) == 0 || !isComplete || strings.HasPrefix(*s.Text, " ") {
			out = append(out, s)
			continue
		}

		last := &out[len(out)-1]
		if last.Text == nil || !strings.HasPrefix(*last.Text, " ") || len(*last.Text) < wrappedFrom {
			out = append(out, s)
			continue
		}
		last.Text, last.End = new(*last.Text+*s.Text), s.End
		last.Words = append(last.Words, s.Words...)
	}
	return out
}

func (s segment) isNoSpeech() bool {
	isUnsure := s.LogProb == nil || *s.LogProb < unsure
	isMarker := strings.TrimSpace(*s.Text) == "[BLANK_AUDIO]" // of whisper.cpp
	return isMarker || s.NoSpeech > surelySilence || (s.NoSpeech > likelySilence && isUnsure)
}

func (a answer) wordsOf(s segment) (words []timedWord) {
	if len(s.Words) > 0 {
		return s.Words
	}

	for _, w := range a.Words {
		if middle := (w.Start + w.End) / 2; middle >= *s.Start && middle < *s.End {
			words = append(words, w)
		}
	}
	return words
}

// place takes the times of words, unless they are missing or do not fit the text.
func (p *Passage) place(words []timedWord, offset time.Duration) {
	var placed []Word
	letters, last := 0, p.From
	for _, w := range words {
		n := lettersIn(w.Word)
		if n == 0 {
			continue
		}

		from := min(max(offset+seconds(w.Start), last), p.To)
		last = min(max(offset+seconds(w.End), from), p.To)
		placed = append(placed, Word{from, last, n})
		letters += n
	}

	want := lettersIn(p.Text)
	fitsText := 5*max(letters-want, want-letters) <= want
	if fitsText && last > placed[0].From {
		p.Words = placed
	}
}
