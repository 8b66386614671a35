// What the viewers' API says about offers, refusals and cut-offs.

/** What a rule of the gate asks for, and what the wallet has. Amounts are decimal, in the token's smallest unit. */
export interface Requirement {
  rule: string;
  chain?: number;
  contract?: string;
  token_ids?: string[];
  name?: string;
  symbol?: string;
  decimals?: number;
  held?: string;
  needed?: string;
  enough: boolean;
  reason?: string;
  /** When the wallet's subscription or rental has expired, if that is why the rule refuses it. */
  ended_at?: string;
}

/** A price in a token. The amount is decimal, in its smallest unit. */
export interface TokenPrice {
  amount: string;
  token: string;
  symbol: string;
  decimals: number;
}

/** The sales of an offer. Those that take a token have a list of their own. */
export interface SaleLists<T> {
  sales?: T[];
  token_sales?: T[];
}

export interface WalletTransaction {
  chainId: string;
  from: string;
  to: string;
  data: string;
  value: string;
}

/** A sale of passes. It has one of the two prices. */
export interface PublicSale {
  chain: number;
  contract: string;
  pass_name?: string;
  price_wei?: string;
  price?: TokenPrice;
  /** How long a pass is valid; missing if it does not expire. */
  lasts_seconds?: number;
  supply: number;
  sold: number;
  ended: boolean;
  open: boolean;
  /** The origin's page on which a passkey gets this free pass. Only a video's facts have it. */
  passkey_url?: string;
}

/** One way to get a pass. */
export interface Plan {
  kind: 'card' | 'coin' | 'token' | 'link';
  chain?: number;
  pass?: string;
  pass_name?: string;
  /** The id of a price by card, or the contract of a sale on the chain. */
  sale?: string;
  price?: string;
  every?: 'month' | 'year';
  lasts_seconds?: number;
  /** Free, for a customer who has had no trial. */
  trial_days?: number;
  /** The price includes tax, unless that comes on top. */
  tax?: boolean;
  tax_on_top?: boolean;
  /** Where it is bought, unless that is on a video's page. */
  url?: string;
  words?: string;
  video_count?: number;
  /** How many of those are besides the video and its series. */
  more_videos?: number;
  /** It opens every episode of the video's series. */
  opens_series?: boolean;
  sufficient: boolean;
}

export interface PlanList {
  plans?: Plan[];
  /** Why sales on the chain may be missing. */
  missing_prices?: 'reading' | 'unreadable';
  /** The first link of the plans. An origin that refuses a site's viewer sends only this. */
  link?: { url: string; host: string; words?: string };
}

/** Where anybody gets a pass. */
export type Offer = SaleLists<PublicSale> & PlanList;

/** A sale, and how this wallet gets a pass from it. */
export interface SaleOffer extends PublicSale {
  pass?: string; // the contract
  per_wallet: number;
  taken: number;
  coins_wei?: string;
  /** What the wallet has of the price's token. */
  funds?: string;
  /** Why it cannot pay that token now. */
  obstacle?: 'funds' | 'paused' | 'blocked';
  /** They let the sale take the token. Each must be mined before the next, and before `transaction`. */
  approvals?: WalletTransaction[];
  transaction?: WalletTransaction;
  /** The operator pays the fee if the wallet signs this. Only the library names the video. */
  claim?: { deadline: string; typed_data: unknown; video?: string };
}

/** What the server says about a refusal by the gate. */
export interface Refusal extends SaleLists<SaleOffer>, PlanList {
  rule?: string; // that failed; `site` if the video may not be shown here
  wallet?: string;
  block_number?: number;
  pending?: boolean;
  rules?: Requirement[];
  /** Rules or sales were not read in time. */
  partial?: boolean;
}

export interface ClaimStatus {
  id: string;
  state: 'waiting' | 'sent' | 'done' | 'failed';
  detail?: string;
  transaction?: string;
}

/** How a token left the viewer's wallet. */
export interface Transfer {
  chain: number;
  contract: string;
  token_id: string; // empty for coins
  to: string;
  block_number: number;
  took_ms: number; // until the edge stopped serving
}
