// Completes the card's plans while the edge cannot tell all prices.
import type { Offer, Refusal } from '../api/api';
import type { Parts } from '../parts';
import { askForPrices } from '../pass/plans';

/** The plans after a refusal. A site's backend tells of none, and the video's facts may have prices that it lacks. */
export function offerAfter({ about, host }: Parts, refusal: Refusal): Offer {
  const isIncomplete = host.backend || refusal.missing_prices;
  return (isIncomplete && about.facts?.offer) || refusal;
}

export class Prices {
  private isAsking = false;

  constructor(private readonly parts: Parts) {}

  /** Call it with each drawing. */
  complete(): void {
    if (this.isAsking || !this.areMissing()) return;
    this.isAsking = true;
    void askForPrices(() => this.ask()).then(() => (this.isAsking = false));
  }

  private areMissing(): boolean {
    const { about, screen, store } = this.parts;
    const isShown = ['signed-out', 'denied', 'revoked'].includes(store.now.phase) && screen.frame.isConnected;
    return isShown && !!about.facts?.offer?.missing_prices;
  }

  private async ask(): Promise<boolean> {
    const { about, api, id, screen } = this.parts;
    if (!this.areMissing()) return false;

    const { offer = {} } = await api.named(id);
    if (about.facts && JSON.stringify(offer) !== JSON.stringify(about.facts.offer)) {
      about.facts = { ...about.facts, offer };
      screen.draw();
    }
    return true;
  }
}
