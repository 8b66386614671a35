// An edge that reaches no origin may have only the smallest rendition. hls.js would retry the missing one until the
// buffer is empty.
import Hls, { type ErrorData } from 'hls.js';
import { isAtCdn } from '../cdn';

/** After this many ms, the usual rendition gets another try. */
const holdFor = 10_000;

function isMissing({ details, frag, response }: ErrorData): boolean {
  const { FRAG_LOAD_TIMEOUT, LEVEL_LOAD_ERROR, LEVEL_LOAD_TIMEOUT, FRAG_LOAD_ERROR } = Hls.ErrorDetails;
  if (frag && (frag.type !== 'main' || isAtCdn(frag.url))) return false;

  // At the start of an outage, the edge still waits for its origin.
  if (details === FRAG_LOAD_TIMEOUT || details === LEVEL_LOAD_TIMEOUT) return true;
  return response?.code === 503 && (details === FRAG_LOAD_ERROR || details === LEVEL_LOAD_ERROR);
}

export class Fallback {
  private held = -1;
  private until = 0;

  /** The level to load in place of the usual one, or -1. */
  get level(): number {
    return performance.now() < this.until ? this.held : -1;
  }

  /** Returns whether the error calls for another level. If the smallest is missing too, the others get their turns. */
  note(error: ErrorData, levels: number): boolean {
    if (!isMissing(error)) return false;

    const isRefusal = error.response?.code === 503;
    this.held = isRefusal ? (this.level + 1) % levels : 0;
    this.until = performance.now() + holdFor;
    return true;
  }

  end(): void {
    this.until = 0;
  }
}
