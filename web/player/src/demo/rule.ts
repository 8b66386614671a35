// What the demo's panel makes of a video's rule.

/** Passes of one contract that a rule asks for. Without `ids`, any of them counts. */
export interface Wanted {
  contract: `0x${string}`;
  ids?: string[];
}

export interface Reading {
  open: boolean;
  /** The passes that the panel can send: ERC-721 tokens on the dev chain. */
  passes: Wanted[];
  /** Whether holding one pass is all that the rule is about. */
  simple: boolean;
}

interface Tokens {
  chain: number;
  contract: `0x${string}`;
  token_ids?: string[];
  min?: number | string;
}

interface Rule {
  any?: Rule[];
  all?: Rule[];
  public?: boolean;
  erc721?: Tokens;
  erc5643?: Tokens;
}

const leavesOf = (r: Rule): Rule[] => (r.any ?? r.all)?.flatMap(leavesOf) ?? [r];

export function readRule(rule: unknown, chain: number): Reading {
  const leaves = leavesOf((rule ?? {}) as Rule);
  const passes = new Map<string, Wanted>();
  for (const leaf of leaves) {
    const tokens = leaf.erc721 ?? leaf.erc5643;
    if (tokens?.chain !== chain) continue;
    const key = tokens.contract.toLowerCase();
    const before = passes.has(key) ? passes.get(key)?.ids : [];
    passes.set(key, {
      contract: tokens.contract,
      ids: before && tokens.token_ids && [...new Set([...before, ...tokens.token_ids])],
    });
  }
  const only = leaves.length === 1 ? leaves[0] : undefined;
  return {
    open: only?.public === true,
    passes: [...passes.values()],
    simple: !!only?.erc721 && Number(only.erc721.min ?? 1) === 1,
  };
}
