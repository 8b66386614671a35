// Carries a press on "Buy" to the video's page, so that the viewer need not press again after signing in. It is kept
// in the tab, because a link must not be able to open a wallet's prompt to pay.

const key = 'streamgate:buy';
const lasts = 600_000; // ms

interface Wish {
  video: string;
  sale: string;
  until: number;
}

export function noteWish(video: string, sale: string): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ video, sale, until: Date.now() + lasts } satisfies Wish));
  } catch {
    // The browser keeps nothing, and the viewer presses again.
  }
}

/** Returns the contract of the sale that the viewer has chosen for a video, once. */
export function takeWish(video: string): string | undefined {
  try {
    const wish = JSON.parse(sessionStorage.getItem(key) ?? 'null') as Wish | null;
    sessionStorage.removeItem(key);
    return wish?.video === video && Date.now() < wish.until ? wish.sale : undefined;
  } catch {
    return undefined;
  }
}
