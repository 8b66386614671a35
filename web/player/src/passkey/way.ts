// A passkey as a way to sign in.
import { t } from '../lang';
import { anyPasskey, known, worksAt } from './known';

interface Signed {
  address: string;
  signature: string;
}

type MessageFor = (address: string) => Promise<string>;

/** The domain of the passkeys that can sign in at an edge. `offered` is the one in a video's facts. */
export function passkeyDomain(edge: string, offered = known()?.domain): string | undefined {
  return offered && worksAt(edge, offered) ? offered : undefined;
}

/** Has a passkey sign what `issue` returns for its account. Call it during a press, because it may open a window. */
export async function signWithPasskey<T extends { message: string }>(
  at: { domain: string; edge: string; video: string },
  issue: (address: string) => Promise<T>,
  hint = anyPasskey(),
): Promise<Signed & { issued: T }> {
  const all = new Map<string, T>();
  const messageFor: MessageFor = async (address) => {
    const issued = await issue(address);
    all.set(address, issued);
    return issued.message;
  };
  const signed =
    at.edge === location.origin
      ? await (await import('./authenticator')).sign(at.domain, messageFor, hint)
      : await inWindow(at.edge, at.video, messageFor);
  return { ...signed, issued: all.get(signed.address) as T };
}

/** Browsers refuse passkeys on pages of other sites, so a window of the edge signs for them (window.ts). */
function inWindow(edge: string, video: string, messageFor: MessageFor): Promise<Signed> {
  const url = `${edge}/embed/${encodeURIComponent(video)}/sign-in#passkey,${location.origin}`;
  const opened = window.open(url, '_blank', 'popup,width=480,height=720');
  if (!opened)
    throw new Error(
      t('The browser did not open a window. Allow windows for this page, or watch the video on its own page.'),
    );
  const end = new AbortController();
  return new Promise<Signed>((done, fail) => {
    const look = setInterval(
      () => opened.closed && fail(new Error(t('The window was closed before you had signed in.'))),
      500,
    );
    end.signal.addEventListener('abort', () => clearInterval(look));
    const heard = ({ source, origin, data, ports: [reply] }: MessageEvent): void => {
      if (source !== opened || origin !== edge) return;
      if (data?.passkeySigned) done(data.passkeySigned);
      else if (data?.passkeyAccount)
        messageFor(data.passkeyAccount).then((message) => reply?.postMessage(message), fail);
    };
    addEventListener('message', heard, { signal: end.signal });
  }).finally(() => {
    end.abort();
    opened.close();
  });
}
