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

/** A sale of passes. */
export interface PublicSale {
  chain: number;
  contract: string;
  pass_name?: string;
  price_wei: string;
  /** How long a pass is valid; missing if it does not expire. */
  lasts_seconds?: number;
  supply: number;
  sold: number;
  ended: boolean;
  open: boolean;
  /** The origin's page on which a passkey gets this free pass. Only a video's facts have it. */
  passkey_url?: string;
}

/** Where anybody gets a pass. */
export interface Offer {
  link?: { url: string; host: string; words?: string };
  sales?: PublicSale[];
}

/** A sale, and how this wallet gets a pass from it. */
export interface SaleOffer extends PublicSale {
  pass?: string; // the contract
  per_wallet: number;
  taken: number;
  coins_wei?: string;
  transaction?: { chainId: string; from: string; to: string; data: string; value: string };
  /** The operator pays if the wallet signs this. */
  claim?: { deadline: string; typed_data: unknown };
}

/** What the server says about a refusal by the gate. */
export interface Refusal {
  rule?: string; // that failed; `site` if the video may not be shown here
  wallet?: string;
  block_number?: number;
  pending?: boolean;
  rules?: Requirement[];
  link?: Offer['link'];
  sales?: SaleOffer[];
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
