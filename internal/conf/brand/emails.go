package brand

import (
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxEmailText limits each text, in characters. The customer's link comes after it, and must stay easy to find.
const maxEmailText = 1000

// CheckEmailTexts fails with Invalid, at the field, if a text is too long.
func CheckEmailTexts(all model.EmailTexts) error {
	byField := [][2]string{{"/purchase_email_text", all.PurchaseEmailText}, {"/link_email_text", all.LinkEmailText}}
	for _, one := range byField {
		if n := utf8.RuneCountInString(one[1]); n > maxEmailText {
			return fault.At("internal/conf/brand.CheckEmailTexts", fault.Invalid, one[0],
				"the text has %d characters, limit %d", n, maxEmailText)
		}
	}
	return nil
}
