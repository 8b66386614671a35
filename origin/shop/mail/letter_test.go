package mail_test

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/node/demo/mailbox"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func placeholdersOf(text string) []string {
	all := regexp.MustCompile(`\{\w+\}`).FindAllString(text, -1)
	slices.Sort(all)
	return slices.Compact(all)
}

// phrasesInSource finds the calls of l.say, l.add and l.addLink, and checks that each fills its placeholders.
func phrasesInSource(t *testing.T) (phrases []string) {
	files := token.NewFileSet()
	literal := func(e ast.Expr) string {
		value, err := types.Eval(files, nil, token.NoPos, types.ExprString(e))
		if err != nil || value.Value == nil || value.Value.Kind() != constant.String {
			return ""
		}
		return constant.StringVal(value.Value)
	}
	visit := func(n ast.Node) bool {
		call, isCall := n.(*ast.CallExpr)
		if !isCall || call.Ellipsis.IsValid() { // only the methods themselves pass their arguments on
			return true
		}
		first, isPhrase := map[string]int{"l.say": 0, "l.add": 0, "l.addLink": 1}[types.ExprString(call.Fun)]
		if !isPhrase {
			return true
		}

		phrase, filled := literal(call.Args[first]), ""
		for i := first + 1; i < len(call.Args); i += 2 {
			filled += literal(call.Args[i])
		}
		if phrase == "" || !slices.Equal(placeholdersOf(phrase), placeholdersOf(filled)) {
			t.Errorf("%s: want a literal phrase, and a value for each placeholder", files.Position(call.Pos()))
		}
		phrases = append(phrases, phrase)
		return true
	}

	names, err := filepath.Glob("*.go")
	must(t, err)
	for _, name := range names {
		file, err := parser.ParseFile(files, name, nil, 0)
		must(t, err)
		ast.Inspect(file, visit)
	}
	return phrases
}

func TestEveryPhraseIsTranslatedWithItsPlaceholders(t *testing.T) {
	phrases := phrasesInSource(t)
	for _, language := range locale.All() {
		if language == locale.English {
			continue
		}

		translated := mail.Translations()[language]
		for _, phrase := range phrases {
			if text := translated[phrase]; text == "" || !slices.Equal(placeholdersOf(text), placeholdersOf(phrase)) {
				t.Errorf("lang/%s.json: %q is %q", language, phrase, text)
			}
		}
		for phrase := range translated {
			if !slices.Contains(phrases, phrase) {
				t.Errorf("lang/%s.json: %q is not used", language, phrase)
			}
		}
	}
}

func TestEmailsComeInAllLanguagesOfThePlayer(t *testing.T) {
	files, err := filepath.Glob("../../../web/player/src/lang/*.json")
	must(t, err)

	var ofPlayer []locale.Language
	for _, name := range files {
		ofPlayer = append(ofPlayer, locale.Language(strings.TrimSuffix(filepath.Base(name), ".json")))
	}
	if !slices.Equal(ofPlayer, slices.Sorted(slices.Values(locale.All()))) {
		t.Errorf("the player has %v, and locale.All has %v", ofPlayer, locale.All())
	}
}

func (o *origin) orderIn(language locale.Language, id, name string) passes.Order {
	wanted := passes.NewOrder{ID: id, Name: name, Email: "ida@yard.example", Language: language}
	made, err := o.orders.Orders.Links(course, account.Maker{}, wanted)
	must(o.t, err)
	return made[0]
}

// wantNext sends one more email, and checks its language, and parts of its subject or text.
func (o *origin) wantNext(language string, parts ...string) mailbox.Message {
	o.t.Helper()
	before := len(o.box.Messages())
	if n := o.sendFor(time.Hour) - before; n != 1 {
		o.t.Fatalf("%d emails", n)
	}

	m := o.box.Messages()[before]
	if got := m.Header.Get("Content-Language"); got != language {
		o.t.Errorf("%q is in %q, want %q", m.Subject, got, language)
	}
	for _, part := range parts {
		if !strings.Contains(m.Subject+"\n"+m.Text, part) {
			o.t.Errorf("want %q in:\n%s\n%s", part, m.Subject, m.Text)
		}
	}
	return m
}

func TestOrderKeepsItsLanguageWhoeverAsksForItsLinks(t *testing.T) {
	o := open(t, 100)
	order := o.orderIn("de-AT", "1", "100%s {name} {pass}")
	o.mail(order)
	must(t, o.AskForLinks("nobody@yard.example", "network", "fr"))
	o.moveTo("yard.example") // restarts the orders too
	o.wantNext("de", "Dein Pass: Course", "Hallo 100%s {name} {pass},")

	must(t, o.AskForLinks("ida@yard.example", "network", "ja"))
	must(t, o.TakeRequests())
	o.restart()
	o.wantNext("ja", "Yard のリンク\n")

	ends := time.Date(2027, 1, 5, 9, 30, 0, 0, time.UTC)
	must(t, o.Remind(t.Context(), endings{{Order: mail.RefOf(order), At: ends}}))
	o.wantNext("de", "endet am 5. Januar 2027 um 09:30 Uhr (UTC).")

	o.mail(o.orderIn("", "2", ""))
	o.wantNext("de", "Hallo,")

	purchase, _ := o.orders.Buyers.Purchase(mail.RefOf(order))
	must(t, o.AnnounceMove("ida@yard.example", purchase, model.Wallet{1}))
	o.restart()
	o.wantNext("de", "„Überall abmelden“")
}

func TestSitesLanguageIsForCustomersButNotForTheTeam(t *testing.T) {
	o := open(t, 100)
	o.cfg.Language = "fr"
	o.restart()

	o.mail(o.orderIn("", "1", ""))
	o.wantNext("fr", "Bonjour,")
	o.SendCode(mail.Code{To: "uwe@yard.example", Digits: "12345678", Link: "secret", Language: "zh"})
	o.wantNext("zh", "12345678 是你在 Yard 的验证码\n", "10 分钟", "\nhttps://yard.example/account#secret\n")
	must(t, o.Notify(mail.Notice{ID: "1", To: "owner@yard.example", Subject: "Failing"}))
	o.wantNext("en", "Failing")
}

func TestEachPaymentIsConfirmedOnce(t *testing.T) {
	o := open(t, 100)
	order := o.orderIn("", "1", "")
	once := mail.Payment{At: o.now, Amount: "79 EUR"}
	must(t, o.ConfirmPayment(order, once))
	o.restart()
	o.wantNext("en", "Your pass: Course", "You paid 79 EUR for “Course”. This is a single payment.", order.Secret)

	must(t, o.ConfirmPayment(order, once))
	if n := o.sendFor(time.Hour); n != 1 {
		t.Fatalf("%d emails for one payment", n)
	}

	o.orderIn("de", "1", "")
	const portal = "https://portal.example"
	monthly := mail.Payment{At: o.now, Amount: "4.75 EUR", Every: "month", Price: "9.50 EUR", PortalURL: portal}
	must(t, o.ConfirmPayment(order, monthly))
	o.wantNext("de", "4,75 EUR", "jeden Monat, bis du kündigst", "9,50 EUR im Monat", "\n"+portal+"\n")

	_, err := o.SendLinks([]passes.Order{order}, true)
	must(t, err)
	if m := o.wantNext("de", order.Secret); strings.Contains(m.Text, "EUR") {
		t.Errorf("a link that is sent again has the payment:\n%s", m.Text)
	}
}

func TestEmailAboutAPassInAnAccountHasNoCryptoWord(t *testing.T) {
	o := open(t, 100)
	_, err := o.orders.Accounts.Switch(course, true)
	must(t, err)
	order, key := o.orderIn("", "1", ""), passkeytest.New()
	to := passes.Recipient{Wallet: key.Account(), Passkey: passes.Credential{Key: key.Key}, IsAccount: true}
	must(t, o.orders.Claims.Claim(order.Secret, to))

	must(t, o.ConfirmPayment(order, mail.Payment{At: o.now, Amount: "90 EUR", Every: "year", Price: "90 EUR"}))
	m := o.wantNext("en", "renews every year", "/account")
	words := regexp.MustCompile(`https://\S+`).ReplaceAllString(m.Subject+m.Text, "")
	crypto := regexp.MustCompile(`(?i)wallet|holder|claim|collection|nft|token|chain|mint|passkey`)
	if word := crypto.FindString(words); word != "" {
		t.Errorf("%q is in:\n%s", word, m.Text)
	}
}
