package mail

import (
	"cmp"
	"embed"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// langFiles has a file for each language but English, keyed by the English phrase. The phrases have no plural forms,
// because their numbers are constants above 1.
//
//go:embed lang/*.json
var langFiles embed.FS

var translations = sync.OnceValue(func() map[locale.Language]map[string]string {
	all := map[locale.Language]map[string]string{}
	for _, language := range locale.All() {
		raw, err := langFiles.ReadFile("lang/" + string(language) + ".json")
		if err != nil { // English has none
			continue
		}

		var phrases map[string]string
		if err := json.Unmarshal(raw, &phrases); err != nil {
			panic(err)
		}
		all[language] = phrases
	}
	return all
})

// letter is a message to a customer that is being written.
type letter struct {
	brand        brand.Brand
	language     locale.Language
	site, origin string
	subject      string
	paragraphs   []string
}

// newLetter takes the site's language for an empty one, and for one that only a later release has.
func (o *Outbox) newLetter(language locale.Language) *letter {
	if !language.IsSupported() {
		language = cmp.Or(o.cfg.Language, locale.English)
	}

	u, _ := url.Parse(o.cfg.PublicURL) // the configuration was validated
	b := o.cfg.Brand()
	return &letter{brand: b, language: language, site: cmp.Or(b.Name, u.Hostname()), origin: o.cfg.PublicURL}
}

// languageOf returns the language of an order, or else the newest one of its address. It may be empty.
func (o *Outbox) languageOf(p passes.Purchase) locale.Language {
	if p.Language != "" {
		return p.Language
	}
	for _, other := range slices.Backward(o.cfg.Buyers.PurchasesOf(p.Email)) {
		if other.Language != "" {
			return other.Language
		}
	}
	return ""
}

// say translates a phrase, and fills in pairs of placeholder and value. Placeholders within values stay as they are.
// A test finds the phrases in the calls of say, add and addLink, so they must be literals.
func (l *letter) say(english string, pairs ...any) string {
	texts := make([]string, len(pairs))
	for i, one := range pairs {
		texts[i] = fmt.Sprint(one)
	}
	return strings.NewReplacer(texts...).Replace(cmp.Or(translations()[l.language][english], english))
}

// add adds a paragraph, as say writes it.
func (l *letter) add(english string, pairs ...any) { l.addText(l.say(english, pairs...)) }

// addLink is add with a link on the next line.
func (l *letter) addLink(link, english string, pairs ...any) {
	l.addText(l.say(english, pairs...) + "\n" + link)
}

// addText adds a paragraph as it is.
func (l *letter) addText(text string) { l.paragraphs = append(l.paragraphs, text) }

// addNames adds a list of passes.
func (l *letter) addNames(all []passes.Purchase) {
	var names []string
	for _, p := range all {
		names = append(names, "- "+p.PassName)
	}
	l.addText(strings.Join(names, "\n"))
}

func (l *letter) greet(name string) {
	if name == "" {
		l.add("Hello,")
		return
	}
	l.add("Hello {name},", "{name}", name)
}

func (l *letter) linkOf(p passes.Purchase) string { return l.origin + "/claim#" + p.Secret }

// text returns the paragraphs, and the site's signature.
func (l *letter) text() string {
	return strings.Join(l.paragraphs, "\n\n") + "\n\n" + strings.TrimSpace(l.site+"\n"+l.brand.Contact) + "\n"
}

func (l *letter) message(e entry, to string, now time.Time) relay.Message {
	return relay.Message{ID: e.MessageID, Date: now, FromName: l.brand.Name, To: to, ReplyTo: l.brand.Contact,
		Subject: l.subject, Text: l.text(), Language: l.language}
}
