// Origins serve the page for buying by card. While they are away, its link would lead to the browser's error page.
import { t } from '../lang';

const checkEvery = 10_000; // ms

export async function isOriginAway(): Promise<boolean> {
  try {
    const url = `${new URL(import.meta.url).origin}/readyz`;
    const response = await fetch(url, { credentials: 'omit', signal: AbortSignal.timeout(checkEvery) });
    return (await response.text()).includes('no-origin');
  } catch {
    return false; // in doubt, let the customer try
  }
}

/** Replaces a link with an explanation during each outage, for as long as it is on the page. */
export async function pauseDuringOutages(link: HTMLAnchorElement): Promise<void> {
  const { href } = link;
  const label = [...link.childNodes];

  do {
    const isPaused = !link.href;
    const isAway = document.hidden ? isPaused : await isOriginAway();
    if (isAway && !isPaused) {
      link.removeAttribute('href');
      link.replaceChildren(t('Buying is temporarily unavailable. This button comes back by itself.'));
    } else if (!isAway && isPaused) {
      link.href = href;
      link.replaceChildren(...label);
    }
    link.style.cssText = isAway ? 'cursor: default; filter: grayscale(1)' : '';

    await new Promise((done) => setTimeout(done, checkEvery));
  } while (link.isConnected);
}
