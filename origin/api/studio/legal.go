package studio

import (
	"bytes"
	"net/http"

	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/webfile"
)

// emptyMain is where a text goes. The build must leave this part of the claim page as it is.
const emptyMain = `<main id="main" aria-live="polite"></main>`

// legalPage is zero if the site has neither a link nor a text.
type legalPage struct {
	link string
	page *webfile.File
}

// legalPages puts each text into the claim page, so that it can be read without scripts.
func legalPages(look Look, claimPage []byte, contentType string) map[string]legalPage {
	build := func(title, link, text string) legalPage {
		if link != "" || text == "" {
			return legalPage{link: link}
		}

		main := `<main id="main" class="legal"><h1 data-t>` + title + "</h1>" + brand.LegalHTML(text) + "</main>"
		page := bytes.Replace(claimPage, []byte(emptyMain), []byte(main), 1)
		return legalPage{page: webfile.New(contentType, webfile.Hash(page), page)}
	}

	return map[string]legalPage{
		model.TermsPath:       build("Terms", look.TermsURL, look.Texts.TermsText),
		model.PrivacyPath:     build("Privacy", look.PrivacyURL, look.Texts.PrivacyText),
		model.LegalNoticePath: build("Legal notice", look.LegalNoticeURL, look.Texts.LegalNoticeText),
	}
}

// send follows a link, because old emails and Stripe's dashboard may still have the address of the text.
func (p legalPage) send(w http.ResponseWriter, r *http.Request) error {
	switch {
	case p.link != "":
		http.Redirect(w, r, p.link, http.StatusFound)
	case p.page != nil:
		send(w, r, p.page, "no-cache")
	default:
		return fault.New("origin/api/studio.legalPage", fault.NotFound, "this site has no such page")
	}
	return nil
}
