// Tells the user of an outdated browser so, at the top of the page. It is a classic script of its own, because such a
// browser may not even parse the page's modules. browsers.config.ts adds it to every page.
import { isOutdated, outdatedText } from './outdated';

/** The translations of the text, by language. */
declare const __outdatedTexts__: Record<string, string | undefined>;

function show(): void {
  const language = navigator.language.slice(0, 2);
  const translated = __outdatedTexts__[language];
  const notice = document.createElement('p');
  notice.id = 'outdated';
  notice.lang = translated ? language : 'en';
  notice.setAttribute('role', 'alert');
  notice.textContent = translated ?? outdatedText;
  notice.style.cssText = 'margin:0;padding:.8em 1em;font:16px/1.4 sans-serif;color:#1a1305;background:#f2b84b';
  document.body.insertBefore(notice, document.body.firstChild);
}

if (isOutdated()) {
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', show);
  else show();
}
