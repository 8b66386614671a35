package walletlist

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxName is the longest name of a person, in characters.
const MaxName = 100

// Headings of the columns that name a person, the best first.
var (
	fullName = heading(`((your|full|billing|customer|member|display|dein|ihr) ?)?(name|nom|nombre|nome)|customer|person|` +
		`member|名前|氏名|姓名|이름|имя`)
	firstName = heading(`(first|given) ?name|vorname|prénom`)
	lastName  = heading(`(last|family|sur) ?name|nachname|apellidos?|sobrenome`)
	mail      = heading(`((your|customer|buyer|billing) )?(e ?)?mail( ?add?resse?)?|courriel|correo|メール(アドレス)?|邮箱`)
	nickname  = heading(`(user|nick) ?name|handle|discord|twitter|telegram`)
)

// heading matches a whole heading in any letter case. A space in the pattern stands for any gap between words.
func heading(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`(?i)^(` + strings.ReplaceAll(pattern, " ", `[\s_-]`) + `)[\s:*?.]*$`)
}

// Plain puts a text on one line, without control characters.
func Plain(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)
	}), " ")
}

// nameColumns returns the indexes of the columns that make up a person's name.
func nameColumns(headings []string) []int {
	at := func(h *regexp.Regexp) int { return slices.IndexFunc(headings, h.MatchString) }
	if first := at(firstName); first >= 0 {
		if last := at(lastName); last >= 0 {
			return []int{first, last}
		}
		return []int{first, at(fullName)} // "Vorname" and "Name"
	}
	for _, h := range []*regexp.Regexp{fullName, lastName, nickname, mail} {
		if at(h) >= 0 {
			return []int{at(h)}
		}
	}
	return nil
}

// nameIn joins some cells of a row. A name that is too long ends with an ellipsis.
func nameIn(r row, columns []int) string {
	var parts []string
	for _, at := range columns {
		parts = append(parts, r.cell(at))
	}
	name := masked(Plain(strings.Join(parts, " ")))
	if utf8.RuneCountInString(name) > MaxName {
		return fmt.Sprintf("%.*s…", MaxName-1, name)
	}
	return name
}

// nameOf returns what a row calls the owner of a wallet: by the headings, or else the first words beside the address.
func (c *collector) nameOf(r row, h hit) string {
	if c.from == everyCell && len(r.hits) > 1 {
		return ""
	}
	if c.headings >= 0 && len(c.rows[c.headings].cells) > 1 {
		return nameIn(r, c.names)
	}
	for _, cell := range r.cells {
		words := slices.DeleteFunc(strings.FieldsFunc(cell, isGap), func(word string) bool {
			return len(hitsOf([]string{word})) > 0 || strings.Contains(word, h.text[2:])
		})
		name := strings.Trim(listMark.ReplaceAllString(strings.Join(words, " "), ""), " \"'#/:=-–—()[]<>")
		if strings.ContainsFunc(name, unicode.IsLetter) {
			return nameIn(row{cells: []string{name}}, []int{0})
		}
	}
	return ""
}

// listMark is the number or bullet of a line.
var listMark = regexp.MustCompile(`^(\d+[.)]|[*•])\s`)

func isGap(r rune) bool { return unicode.IsSpace(r) || r == '=' }
