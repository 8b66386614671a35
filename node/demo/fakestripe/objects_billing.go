package fakestripe

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
)

func collectionMethod(isSent bool) string {
	if isSent {
		return "send_invoice"
	}
	return "charge_automatically"
}

// subscriptionObject follows the flexible billing mode, which is the default: the portal sets only cancel_at.
func subscriptionObject(sub *Subscription) object {
	price := object{"object": "price", "unit_amount": sub.Amount, "currency": sub.session.Currency,
		"tax_behavior": cmp.Or(sub.session.TaxBehavior, "unspecified"),
		"recurring":    object{"interval": sub.Every, "interval_count": 1}}
	item := object{"id": "si" + sub.ID[3:], "object": "subscription_item", "quantity": 1, "price": price,
		"current_period_start": sub.PeriodStart.Unix(), "current_period_end": sub.PeriodEnd.Unix()}
	out := object{"id": sub.ID, "object": "subscription", "created": sub.Created.Unix(), "status": sub.Status,
		"metadata": sub.session.Labels, "items": listOf(item), "collection_method": collectionMethod(sub.DueAfter > 0),
		"canceled_at": seconds(sub.CanceledAt), "cancel_at": seconds(sub.EndsAt()), "cancel_at_period_end": sub.EndingByAPI,
		"ended_at": seconds(sub.EndedAt), "pause_collection": nil, "schedule": nil}

	if sub.Pause != "" {
		out["pause_collection"] = object{"behavior": sub.Pause, "resumes_at": nil}
	}
	if sub.isScheduled() {
		out["schedule"] = sub.Schedule
	}
	return out
}

func (s *Server) invoiceObject(in *Invoice, expand expansions) object {
	of := in.of.session
	out := object{"id": in.ID, "object": "invoice", "created": in.Created.Unix(), "status": in.Status, "currency": of.Currency,
		"amount_due": max(in.Due, 0), "amount_paid": 0, "period_end": in.Start.Unix(), "lines": linesObject(in, nil),
		"auto_advance": in.AutoAdvance, "due_date": seconds(in.DueAt), "hosted_invoice_url": nil,
		"parent": object{"type": "subscription_details", "subscription_details": object{"subscription": in.Subscription, "metadata": of.Labels}}}
	if in.Status != "draft" {
		out["hosted_invoice_url"] = s.cfg.URL + "/invoice/" + in.ID
	}
	if in.Status == "paid" {
		out["amount_paid"] = in.Due
	}
	if p := s.paymentWith(in.intentID()); p != nil {
		out["status_transitions"] = object{"paid_at": p.Created.Unix()}
	}
	if !expand.has("payments") {
		return out
	}

	var payments []object
	if in.OutOfBand {
		payments = append(payments, object{"object": "invoice_payment", "status": "paid", "invoice": in.ID,
			"payment": object{"type": "payment_record", "payment_record": "pr" + in.ID[2:]}})
	}
	if in.Intent != "" {
		payments = append(payments, s.invoicePaymentObject(in, nil))
	}
	out["payments"] = listOf(payments...)
	return out
}

// linesObject is a page of an invoice's lines. The invoice itself has only the first ten.
func linesObject(in *Invoice, form url.Values) object {
	var all []object
	for i, l := range slices.Backward(in.Lines) { // page reverses them again
		kind := "subscription_item_details"
		if l.Extra {
			kind = "invoice_item_details"
		}
		all = append(all, object{"id": fmt.Sprint("il", in.ID[2:], i), "object": "line_item", "amount": l.Amount,
			"period": object{"start": l.Start.Unix(), "end": l.End.Unix()},
			"parent": object{"type": kind, kind: object{"proration": l.Proration, "subscription": in.Subscription}}})
	}

	out, _ := page(all, form, func(o object) object { return o }) // cannot fail
	return out
}

func (s *Server) invoicePaymentObject(in *Invoice, expand expansions) object {
	payment := object{"type": "payment_intent", "payment_intent": in.intentID()}
	out := object{"id": "inpay" + in.ID[2:], "object": "invoice_payment", "status": "open", "invoice": in.ID, "payment": payment}
	switch in.Intent {
	case "succeeded":
		out["status"] = "paid"
	case "canceled":
		out["status"] = "canceled"
	}

	if expand.has("invoice") {
		out["invoice"] = s.invoiceObject(in, nil)
	}
	if expand.has("payment.payment_intent") {
		payment["payment_intent"] = s.intentObject(in.intentID(), expand.below("payment.payment_intent"))
	}
	return out
}
