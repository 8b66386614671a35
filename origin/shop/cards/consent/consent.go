// Package consent has the sentences that buyers read and accept on Stripe's page.
package consent

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"

	"github.com/streamgate/streamgate/internal/model/locale"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
)

// stripesOwn stands for the sentence that Stripe shows if a session has none.
const stripesOwn = "I agree to the terms of service."

// usual returns what a buyer accepts, in Markdown, with {terms} for their URL.
func usual(language locale.Language) string {
	return cmp.Or(map[locale.Language]string{
		"de": "Ich akzeptiere die [AGB]({terms}) und möchte sofort Zugang erhalten. " +
			"Mir ist bekannt, dass ich dadurch mein Widerrufsrecht verliere.",
		"es": "Acepto las [condiciones]({terms}) y quiero tener acceso de inmediato. " +
			"Sé que con ello pierdo mi derecho de desistimiento.",
		"fr": "J’accepte les [conditions]({terms}) et demande un accès immédiat. " +
			"Je reconnais perdre ainsi mon droit de rétractation.",
		"ja": "[利用規約]({terms})に同意し、直ちに視聴を開始することを希望します。これにより契約を撤回する権利を失うことを了承します。",
		"pt": "Aceito os [termos]({terms}) e quero ter acesso imediato. " +
			"Sei que com isso perco meu direito de arrependimento.",
		"zh": "我接受[条款]({terms})，并要求立即观看。我知道这将使我失去撤回购买的权利。",
	}[language], "I accept the [terms]({terms}) and want to watch at once. I know that this ends my right to withdraw.")
}

// Notice tells buyers that a pass goes with its money.
func Notice(language locale.Language) string {
	return cmp.Or(map[locale.Language]string{
		"de": "Wird diese Zahlung erstattet oder zurückgebucht, endet der Pass, auch wenn er weitergegeben wurde.",
		"es": "Si este pago se reembolsa o se disputa, el pase termina, aunque se haya transferido.",
		"fr": "Si ce paiement est remboursé ou contesté, le pass prend fin, même s’il a été transféré.",
		"ja": "この支払いが返金またはチャージバックされた場合、パスは譲渡後であっても無効になります。",
		"pt": "Se este pagamento for reembolsado ou contestado, o passe termina, mesmo que tenha sido transferido.",
		"zh": "如果这笔付款被退款或拒付，即使通行证已转让，也会失效。",
	}[language], "If this payment is refunded or disputed, the pass ends, even if it has been passed on.")
}

// Text returns the sentence in Markdown, with a link to the terms. own is the seller's, and may be empty.
func Text(own, termsURL string, language locale.Language) string {
	link := strings.NewReplacer("(", "%28", ")", "%29").Replace(termsURL)
	if own == "" {
		return strings.Replace(usual(language), "{terms}", link, 1)
	}

	host := termsURL
	if u, err := url.Parse(termsURL); err == nil {
		host = u.Host
	}
	return fmt.Sprintf("%s [%.80s](%s)", own, host, link)
}

// Given returns the sentence that the buyer of a session has accepted; empty if they were not asked.
func Given(session stripe.Session) string {
	text, isAccepted := session.Accepted()
	if !isAccepted {
		return ""
	}
	return cmp.Or(text, stripesOwn)
}
