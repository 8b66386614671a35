package passes

// OrderState is how far an order is.
type OrderState string

// The states of an order.
const (
	OrderOpen       OrderState = "open"
	OrderEnded      OrderState = "ended" // its link was revoked or has lapsed; asking again gives a working one
	OrderClaiming   OrderState = "claiming"
	OrderClaimed    OrderState = "claimed"
	OrderFailed     OrderState = "failed" // the contract refused to mint or to burn
	OrderCancelling OrderState = "cancelling"
	OrderCancelled  OrderState = "cancelled"
	OrderKept       OrderState = "kept" // cancelled, but somebody else has the pass
)

// The states of a Holder and of a Promise. No Holder is Unclaimed or Ended.
const (
	Unclaimed  = "unclaimed"
	Arriving   = "arriving"
	NotArrived = "failed"
	Held       = "held"
	TakingBack = "taking_back"
	Ended      = "ended"
)

// phaseNames has what the API's three lists call each phase. Holders leaves out the passes that have no name there.
var phaseNames = [...]struct {
	order                   OrderState
	holder, promise, reason string
}{
	PhaseUnclaimed: {OrderOpen, "", Unclaimed, ""},
	PhaseLinkEnded: {OrderEnded, "", Ended, "link_ended"},
	PhaseMinting:   {OrderClaiming, Arriving, Arriving, ""},
	PhaseNotMinted: {OrderFailed, NotArrived, NotArrived, ""},
	PhaseHeld:      {OrderClaimed, Held, Held, ""},
	PhaseReplacing: {OrderOpen, Held, Held, ""},
	PhaseMoving:    {OrderClaiming, Arriving, Arriving, ""},
	PhaseBurning:   {OrderCancelling, TakingBack, TakingBack, ""},
	PhaseNotBurnt:  {OrderFailed, Held, Held, ""},
	PhaseKept:      {OrderKept, Held, Ended, "cancelled"},
	PhaseCancelled: {OrderCancelled, "", Ended, "cancelled"},
	PhaseTakenBack: {OrderCancelled, "", Ended, "taken_back"},
}
