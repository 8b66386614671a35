// Whether a viewer who was cut off can get another pass. Only a refusal knows the limit of their wallet.
import type { Refusal } from '../api/api';
import type { Parts } from '../parts';
import { openSales } from '../pass/offertexts';
import { freshRefusal } from '../pass/refusal';
import { gateChanged } from '../state';
import { passActions } from './actions';

/** A watcher may admit a pass for a moment after the session has seen it expire. */
const attempts = 4;
const askEvery = 1_500; // ms

/** Stands in for a refusal, so that the video's facts decide. */
const unread: Refusal = { missing_prices: 'reading' };

export class BuyAgain {
  private cutOff: { refusal?: Refusal } | undefined; // the present one

  constructor(private readonly parts: Parts) {
    parts.store.listen(({ phase }) => {
      if (phase !== 'revoked') this.cutOff = undefined;
    });
  }

  /** Call it during a cut-off. It is false until the edge has answered, and the card is then drawn again. */
  isPossible(): boolean {
    const { about, host, store } = this.parts;
    if (openSales(about.facts?.offer).length === 0) return false;
    // A new rule cuts off a whole audience, which must not ask at once. A site's backend tells of no sales.
    const asks = store.now.reason !== gateChanged && !host.backend;
    if (asks && !this.cutOff) void this.ask();
    const refusal = asks ? this.cutOff?.refusal : unread;
    return !!refusal && passActions(this.parts, refusal).some((c) => !c.action.startsWith('offer'));
  }

  private async ask(): Promise<void> {
    const cutOff: { refusal?: Refusal } = {};
    this.cutOff = cutOff;
    let refusal = await freshRefusal(this.parts);
    for (let i = 1; i < attempts && !refusal && this.cutOff === cutOff; i++) {
      await new Promise((done) => setTimeout(done, askEvery));
      if (this.cutOff === cutOff) refusal = await freshRefusal(this.parts);
    }
    cutOff.refusal = refusal ?? unread;
    this.parts.screen.draw();
  }
}
