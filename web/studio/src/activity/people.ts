// What the team calls the wallets in a list of events.
import { useEffect, useState } from 'preact/hooks';
import { call } from '../api';

const most = 1_000; // wallets in a request
const every = 500; // ms between requests, however fast events arrive

/** The names by address in lower case. The page works without them. */
export function usePeople(events: { wallet?: string }[]): Record<string, string> {
  const wanted = [...new Set(events.flatMap((e) => e.wallet ?? []))].slice(0, most).sort().join();
  const [known, setKnown] = useState({ of: '', names: {} });
  const stale = wanted !== '' && wanted !== known.of;
  useEffect(() => {
    if (!stale) return undefined;
    const ask = async (): Promise<void> => {
      const body = { wallets: wanted.split(',') };
      const { names } = await call<typeof known>('POST', '/v1/wallets:getNames', body).catch(() => known);
      setKnown({ of: wanted, names });
    };
    const timer = setTimeout(ask, known.of ? every : 0);
    return () => clearTimeout(timer);
  }, [stale, known]);
  return known.names;
}
