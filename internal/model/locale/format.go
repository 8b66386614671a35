package locale

import (
	"fmt"
	"strings"
	"time"
)

// Time writes a date and a time in UTC, because the reader's time zone is not known.
func (l Language) Time(t time.Time) string {
	t = t.UTC()
	day, year, clock := fmt.Sprint(t.Day()), t.Year(), t.Format("15:04")
	month := func(names string) string { return strings.Fields(names)[t.Month()-1] }

	switch l {
	case "de":
		name := month("Januar Februar März April Mai Juni Juli August September Oktober November Dezember")
		return fmt.Sprintf("%s. %s %d um %s Uhr (UTC)", day, name, year, clock)
	case "es":
		name := month("enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre")
		return fmt.Sprintf("%s de %s de %d a las %s UTC", day, name, year, clock)
	case "fr":
		if day == "1" {
			day = "1er"
		}
		name := month("janvier février mars avril mai juin juillet août septembre octobre novembre décembre")
		return fmt.Sprintf("%s %s %d à %s UTC", day, name, year, clock)
	case "pt":
		name := month("janeiro fevereiro março abril maio junho julho agosto setembro outubro novembro dezembro")
		return fmt.Sprintf("%s de %s de %d às %s UTC", day, name, year, clock)
	case "ja", "zh":
		return t.Format("2006年1月2日 15:04（UTC）")
	}
	return t.Format("2 January 2006 at 15:04 UTC")
}

// Number writes a decimal number, such as 1200.50, with the language's separators.
func (l Language) Number(decimal string) string {
	thousands, point := ",", "."
	switch l {
	case "de", "es", "pt":
		thousands, point = ".", ","
	case "fr":
		thousands, point = "\u202f", ","
	}

	whole, fraction, _ := strings.Cut(decimal, ".")
	if l == "es" && len(whole) == 4 {
		thousands = "" // Spanish groups from 10.000 on
	}
	for i := len(whole) - 3; i > 0; i -= 3 {
		whole = whole[:i] + thousands + whole[i:]
	}

	if fraction == "" {
		return whole
	}
	return whole + point + fraction
}

// Amount writes an amount of the API, such as 9.50 EUR.
func (l Language) Amount(text string) string {
	number, currency, _ := strings.Cut(text, " ")
	return l.Number(number) + " " + currency
}
