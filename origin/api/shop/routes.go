package shop

import (
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// PublicRoutes lists the routes that need no account, under the file that has their handler.
func (s *Handlers) PublicRoutes() []rest.Route {
	return []rest.Route{
		// claims.go: for whoever has a claim link, whose secret is their only credential, or wants a free pass.
		{Pattern: "GET /claim", Handle: s.ClaimPage},
		{Pattern: "POST /v1/claims:read", Handle: fromViewer(s.hasLinks, s.sendClaim)},
		{Pattern: "POST /v1/claims", Handle: fromViewer(s.hasLinks, s.claim)},
		{Pattern: "POST /v1/claims:move", Handle: fromViewer(s.hasLinks, s.moveClaim)},
		{Pattern: "POST /v1/claims:readFree", Handle: fromViewer(s.hasLinks, s.readFreeOffer)},
		{Pattern: "POST /v1/claims:free", Handle: fromViewer(s.hasLinks, s.claimFree)},
		// claims_recovery.go: for buyers who have lost a link or a passkey. Their mailbox is their only credential.
		{Pattern: "GET /recover", Handle: s.recoveryPage},
		{Pattern: "POST /v1/claims:resend", Handle: fromViewer(s.offersRecovery, s.resendLinks)},
		{Pattern: "POST /v1/claims:readRecovery", Handle: fromViewer(s.offersRecovery, s.readRecovery)},
		{Pattern: "POST /v1/claims:recover", Handle: fromViewer(s.offersRecovery, s.recoverPasses)},
		// accounts.go and accounts_passes.go: for customers who sign in by email. A code or their cookie is the credential.
		{Pattern: "GET /account", Handle: s.accountPage},
		{Pattern: "POST /v1/account:sendCode", Handle: fromViewer(s.hasAccounts, s.sendCode)},
		{Pattern: "POST /v1/account:readLink", Handle: fromViewer(s.hasAccounts, s.readSignInLink)},
		{Pattern: "POST /v1/account:verify", Handle: fromViewer(s.hasAccounts, s.verifyCode)},
		{Pattern: "POST /v1/account:read", Handle: fromViewer(s.hasAccounts, s.readAccount)},
		{Pattern: "POST /v1/account:readPayments", Handle: asCustomer(s, s.readPayments)},
		{Pattern: "POST /v1/account:signIn", Handle: asCustomer(s, s.signInAtEdge)},
		{Pattern: "POST /v1/account:signOut", Handle: asCustomer(s, s.signOutDevice)},
		{Pattern: "POST /v1/account:signOutAll", Handle: asCustomer(s, s.signOutEverywhere)},
		{Pattern: "POST /v1/account:move", Handle: asCustomer(s, s.moveOut)},
		{Pattern: "POST /v1/account:recover", Handle: asCustomer(s, s.recoverToAccount)},
		// cards_page.go and cards_checkouts.go: for buyers, and for Stripe.
		{Pattern: "GET /buy", Handle: s.ClaimPage}, // the page tells itself apart by its path
		{Pattern: "POST /v1/checkouts:readSale", Handle: fromViewer(s.sellsByCard, s.readCardSale)},
		{Pattern: "POST /v1/checkouts", Handle: fromViewer(s.sellsByCard, s.startCheckout)},
		{Pattern: "POST /v1/checkouts:read", Handle: fromViewer(s.sellsByCard, s.readCheckout)},
		{Pattern: "POST " + cards.WebhookPath, Handle: s.takeStripeEvent},
		// cards_cancel.go: the forms are for anybody, and the rest for whoever has the token of an order.
		{Pattern: "GET " + model.CancelPath, Handle: s.cancellationPage},
		{Pattern: "GET " + model.WithdrawPath, Handle: s.cancellationPage},
		{Pattern: "POST /v1/cancellations", Handle: fromViewer(s.sellsByCard, s.askToCancel)},
		{Pattern: "POST /v1/cancellations:read", Handle: fromViewer(s.sellsByCard, s.readCancellation)},
		{Pattern: "POST /v1/cancellations:confirm", Handle: fromViewer(s.sellsByCard, s.confirmCancellation)},
		{Pattern: "POST /v1/cancellations:undo", Handle: fromViewer(s.sellsByCard, s.undoCancellation)},
		{Pattern: "POST /v1/cancellations:rejoin", Handle: fromViewer(s.sellsByCard, s.rejoin)},
		// The texts that creators have entered, for anybody.
		{Pattern: "GET " + model.TermsPath, Handle: s.ClaimPage},
		{Pattern: "GET " + model.PrivacyPath, Handle: s.ClaimPage},
		{Pattern: "GET " + model.LegalNoticePath, Handle: s.ClaimPage},
		// passes_profile.go: the addresses in the metadata of passes, which wallets and marketplaces call.
		{Pattern: "GET /pass/{page}", Handle: with(s.passOfPage, s.passPage)},
		{Pattern: "GET /pass/{page}/picture", Handle: with(s.passOfPage, s.publicPassPicture)},
	}
}

// AccountRoutes lists the routes for the team. The caller must check each one's Scope, and audit its Action.
func (s *Handlers) AccountRoutes() []rest.Route {
	return []rest.Route{
		// passes.go
		{Pattern: "GET /v1/passes", Scope: account.VideosRead, Handle: s.listPasses},
		{Pattern: "POST /v1/passes", Scope: account.VideosWrite, Handle: s.createPasses, Action: "passes.create"},
		{Pattern: "POST /v1/passes/{contract}:retry", Scope: account.VideosWrite, Handle: s.ownPass(s.retryPasses),
			Action: "passes.retry"},
		{Pattern: "POST /v1/passes/{contract}:give", Scope: account.VideosWrite, Handle: s.ownPass(withBody(s.givePasses)), Action: "passes.give"},
		{Pattern: "GET /v1/passes/{contract}/wallets", Scope: account.VideosRead, Handle: with(contractOf, s.givenPasses)},
		{Pattern: "GET /v1/passes/{contract}", Scope: account.VideosRead, Handle: with(s.passOf, s.getPass)},
		// Editors and operators both need it, and it names nobody.
		{Pattern: "GET /v1/payments", Scope: account.VideosRead, Handle: s.getPayments},
		// passes_adopt.go. Another site may share the paying key, so only owners decide.
		{Pattern: "POST /v1/passes:adopt", Scope: account.PeopleWrite, Handle: s.adoptPasses, Action: "passes.adopt"},
		// passes_profile.go
		{Pattern: "POST /v1/passes/{contract}:setProfile", Scope: account.VideosWrite, Handle: s.ownPass(withBody(s.setPassProfile)),
			Action: "passes.setProfile"},
		// customers.go. The export names people, so its answer is not stored.
		{Pattern: "GET /v1/customers", Scope: account.SessionsRead, Handle: s.listCustomers},
		{Pattern: "GET /v1/customers/{customer}", Scope: account.SessionsRead, Handle: s.getCustomer},
		{Pattern: "GET /v1/customers:export", Scope: account.SessionsRead, Handle: s.exportCustomers,
			Action: "customers.export", Secret: true},
		// passes_holders.go
		{Pattern: "GET /v1/passes/{contract}/holders", Scope: account.SessionsRead, Handle: with(s.passOf, s.passHolders)},
		{Pattern: "POST /v1/passes/{contract}:renew", Scope: account.OrdersWrite, Handle: s.ownPass(withBody(s.renewPass)),
			Action: "passes.renew"},
		{Pattern: "POST /v1/passes/{contract}:takeBack", Scope: account.VideosWrite, Handle: s.ownPass(withBody(s.takeBackPass)),
			Action: "passes.takeBack"},
		// passes_labels.go
		{Pattern: "GET /v1/passes/{contract}/picture", Scope: account.VideosRead, Handle: with(contractOf, s.getPassPicture)},
		{Pattern: "PUT /v1/passes/{contract}/picture", Scope: account.VideosWrite, Handle: with(s.passOf, s.putPassPicture),
			Action: "passes.setPicture", Stream: true},
		{Pattern: "DELETE /v1/passes/{contract}/picture", Scope: account.VideosWrite, Handle: with(contractOf, s.deletePassPicture),
			Action: "passes.removePicture"},
		{Pattern: "POST /v1/wallets:getNames", Scope: account.SessionsRead, Handle: s.walletNames},
		{Pattern: "POST /v1/wallets:setNames", Scope: account.VideosWrite, Handle: s.setWalletNames,
			Action: "wallets.setNames"},
		// links.go. The answers name people, so they are not stored; an order's id makes a retry safe.
		{Pattern: "GET /v1/passes/{contract}/claim_links", Scope: account.SessionsRead, Handle: s.ownPass(s.listClaimLinks)},
		{Pattern: "POST /v1/passes/{contract}/claim_links", Scope: account.OrdersWrite, Handle: s.ownPass(withBody(s.makeClaimLink)),
			Action: "claimLink.create", Secret: true},
		{Pattern: "POST /v1/passes/{contract}/claim_links:import", Scope: account.OrdersWrite, Handle: s.ownPass(s.importClaimLinks),
			Action: "claimLink.import", Secret: true},
		{Pattern: "POST /v1/passes/{contract}/claim_links:cancel", Scope: account.OrdersWrite, Handle: s.ownPass(withBody(s.cancelClaimLink)),
			Action: "claimLink.cancel", Secret: true},
		{Pattern: "POST /v1/passes/{contract}/claim_links:replace", Scope: account.OrdersWrite,
			Handle: s.ownPass(withBody(s.replaceClaimLink)), Action: "claimLink.replace", Secret: true},
		{Pattern: "POST /v1/passes/{contract}/claim_links:erase", Scope: account.PeopleWrite, Handle: s.ownPass(withBody(s.eraseClaimLink)),
			Action: "claimLink.erase"},
		// links_mail.go
		{Pattern: "POST /v1/passes/{contract}/claim_links:mail", Scope: account.OrdersWrite, Handle: s.ownPass(withBody(s.mailClaimLink)),
			Action: "claimLink.mail", Secret: true},
		{Pattern: "POST /v1/claim_links:reissue", Scope: account.PeopleWrite, Handle: s.reissueClaimLinks, Action: "claimLink.reissue"},
		{Pattern: "POST /v1/passes/{contract}:setRecovery", Scope: account.VideosWrite, Handle: s.ownPass(withBody(s.setRecovery)),
			Action: "passes.setRecovery"},
		// accounts_team.go
		{Pattern: "POST /v1/passes/{contract}:setEmailLogin", Scope: account.VideosWrite, Handle: s.ownPass(withBody(s.setEmailLogin)),
			Action: "passes.setEmailLogin"},
		{Pattern: "POST /v1/customers/{customer}:signOut", Scope: account.PeopleWrite, Handle: s.signOutCustomer,
			Action: "customers.signOut"},
		// stranded.go. Operators need the counts, which name nobody.
		{Pattern: "GET /v1/site/passkeys", Scope: account.VideosRead, Handle: s.getSitePasskeys},
		{Pattern: "GET /v1/stranded_orders", Scope: account.SessionsRead, Handle: s.listStranded},
		{Pattern: "POST /v1/stranded_orders:mail", Scope: account.VideosWrite, Handle: s.mailStranded, Action: "passes.mailStranded"},
		// sales.go and sales_offer.go
		{Pattern: "GET /v1/passes/{contract}/sales", Scope: account.VideosRead, Handle: with(s.passOf, s.listPassSales)},
		{Pattern: "POST /v1/passes/{contract}/sales", Scope: account.VideosWrite, Handle: s.ownCollection(s.sellPasses),
			Action: "sale.create"},
		{Pattern: "POST /v1/passes/{contract}/sales/{sale}:end", Scope: account.VideosWrite, Handle: s.ownCollection(s.endPassSale),
			Action: "sale.end"},
		{Pattern: "POST /v1/passes/{contract}/sales/{sale}:offer", Scope: account.VideosWrite, Handle: with(s.passOf, s.offerPassSale),
			Action: "sale.offer"},

		// cards.go. The key decides who gets the money, so only owners change it.
		{Pattern: "GET /v1/cards", Scope: account.VideosRead, Handle: s.getCards},
		{Pattern: "PUT /v1/cards", Scope: account.PeopleWrite, Handle: s.connectCards, Action: "cards.connect", Secret: true},
		{Pattern: "PATCH /v1/cards", Scope: account.PeopleWrite, Handle: s.setCardOptions, Action: "cards.setOptions"},
		{Pattern: "DELETE /v1/cards", Scope: account.PeopleWrite, Handle: s.disconnectCards, Action: "cards.disconnect"},
		{Pattern: "GET /v1/card_orders", Scope: account.SessionsRead, Handle: s.listCardOrders},
		{Pattern: "POST /v1/card_orders/{order}:refund", Scope: account.PeopleWrite, Handle: s.changeCardOrder((*cards.Service).Refund),
			Action: "cardOrder.refund"},
		{Pattern: "POST /v1/card_orders/{order}:settle", Scope: account.VideosWrite, Handle: s.changeCardOrder((*cards.Service).Settle),
			Action: "cardOrder.settle"},
		{Pattern: "POST /v1/card_orders/{order}:stopRenewing", Scope: account.PeopleWrite, Handle: s.changeCardOrder((*cards.Service).StopRenewing),
			Action: "cardOrder.stopRenewing"},
		{Pattern: "POST /v1/card_orders/{order}:dismiss", Scope: account.PeopleWrite, Handle: s.changeCardOrder((*cards.Service).Dismiss),
			Action: "cardOrder.dismiss"},
		// cards_earnings.go
		{Pattern: "GET /v1/earnings", Scope: account.SessionsRead, Handle: s.getEarnings},
		{Pattern: "GET /v1/earnings:export", Scope: account.SessionsRead, Handle: s.exportEarnings},
		// cards_renewals.go
		{Pattern: "POST /v1/passes/{contract}:stopRenewals", Scope: account.PeopleWrite, Handle: s.ownCollection(s.stopRenewals),
			Action: "passes.stopRenewals"},
		// cards_sales.go
		{Pattern: "GET /v1/passes/{contract}/card_sales", Scope: account.VideosRead, Handle: s.ownCollection(s.listCardSales)},
		{Pattern: "POST /v1/passes/{contract}/card_sales", Scope: account.VideosWrite, Handle: s.ownCollection(withBody(s.sellByCard)),
			Action: "cardSale.create"},
		{Pattern: "POST /v1/passes/{contract}/card_sales/{sale}:end", Scope: account.VideosWrite, Handle: s.ownCollection(s.endCardSale),
			Action: "cardSale.end"},

		// sales_prepare.go
		{Pattern: "POST /v1/sales:prepare", Scope: account.VideosWrite, Handle: s.prepareSale},
		{Pattern: "GET /v1/sales/{contract}", Scope: account.VideosRead, Handle: with(contractOf, s.sale)},

		// offers.go
		{Pattern: "GET /v1/videos/{video}/offer", Scope: account.VideosRead, Handle: with(rest.VideoID, s.getOffer)},
		{Pattern: "PUT /v1/videos/{video}/offer", Scope: account.VideosWrite, Handle: with(rest.VideoID, withBody(s.putOffer)), Action: "offer.set"},
		{Pattern: "DELETE /v1/videos/{video}/offer", Scope: account.VideosWrite, Handle: with(rest.VideoID, s.deleteOffer), Action: "offer.remove"},

		// offers_shared.go
		{Pattern: "GET /v1/series/{series}/offer", Scope: account.VideosRead, Handle: with(s.offerOwner, s.getSharedOffer)},
		{Pattern: "PATCH /v1/series/{series}/offer", Scope: account.VideosWrite, Handle: with(s.offerOwner, withBody(s.patchSharedOffer)),
			Action: "series.setOffer"},
		{Pattern: "GET /v1/passes/{contract}/offer", Scope: account.VideosRead, Handle: with(s.offerOwner, s.getSharedOffer)},
		{Pattern: "PATCH /v1/passes/{contract}/offer", Scope: account.VideosWrite, Handle: with(s.offerOwner, withBody(s.patchSharedOffer)),
			Action: "passes.setOffer"},
	}
}
