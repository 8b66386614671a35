// A member whose payment has failed, or whose renewal is late, must not buy a second pass.
import type { Parts } from '../parts';
import type { Remedy } from '../pass/member';
import type { Page } from '../state';
import { endOf } from './refusaltexts';

export class Mending {
  private endedAt: string | undefined;
  private remedy: Remedy | undefined;

  constructor(private readonly parts: Parts) {}

  /** It is undefined until the edge has answered, and the card is then drawn again. */
  remedyIn({ phase, refusal, endsAt }: Page): Remedy | undefined {
    let endedAt: string | undefined;
    if (phase === 'denied') endedAt = endOf(refusal);
    else if (phase === 'revoked') endedAt = endsAt;

    if (endedAt !== this.endedAt) {
      this.endedAt = endedAt;
      this.remedy = undefined;
      if (endedAt && !this.parts.host.backend) void this.ask(endedAt); // a site's viewers have no library
    }
    return this.remedy;
  }

  private async ask(endedAt: string): Promise<void> {
    const remedy = await import('../pass/member')
      .then((m) => m.remedyFor(this.parts.api, endedAt))
      .catch(() => undefined);
    if (!remedy || endedAt !== this.endedAt) return;

    this.remedy = remedy;
    this.parts.screen.draw();
  }
}
