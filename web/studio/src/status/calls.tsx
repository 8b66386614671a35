// What the site will ask of each provider in a month, to compare with the provider's plan.
import type { JSX } from 'preact';
import { spoken, t } from '../lang';
import type { Schemas } from '../passes/pass';
import { useLoad } from '../use';

type Chain = Schemas['Chain'];

/** Below this, one viewer or none changes the projection many times over. */
const dayNs = 24 * 3600e9;

const roughly = (n: number): string => new Intl.NumberFormat(spoken(), { maximumSignificantDigits: 2 }).format(n);

const providersOf = (chain: Chain): Schemas['Provider'][] =>
  chain.watchers.flatMap((w) => w.providers ?? []).filter((p) => p.projected_calls_per_month);

/** Watchers share a provider's plan, so their calls add up. */
function callsByHost(chain: Chain): [string, number][] {
  const calls = new Map<string, number>();
  for (const p of providersOf(chain)) calls.set(p.host, (calls.get(p.host) ?? 0) + (p.projected_calls_per_month ?? 0));
  return [...calls];
}

/** Shows nothing while no watcher reports calls: the check of the chain says why. */
export function ProviderCalls(): JSX.Element | null {
  const all = useLoad<Schemas['ListChainsResponse']>('/v1/chains', 15_000).data?.chains ?? [];
  const chains = all.filter((c) => providersOf(c).length > 0);
  if (chains.length === 0) return null;

  const isEarly = chains.flatMap(providersOf).some((p) => (p.measured_over_ns ?? 0) < dayNs);
  return (
    <section class="panel stack apart" aria-labelledby="calls-title">
      <div>
        <h2 id="calls-title">{t('Calls to providers')}</h2>
        <p class="note up1">
          {t('Compare these with your plan at the provider. If it runs out, holders of passes cannot watch.')}{' '}
          {isEarly
            ? t('The figures are measured over less than a day, so they may still change a lot.')
            : t('The figures are measured over the last week, or since the server started.')}
        </p>
      </div>
      {chains.map((c) => (
        <div key={c.id}>
          <h3>{c.name}</h3>
          {callsByHost(c).map(([host, calls]) => (
            <p key={host}>{t('About {n} calls a month to {host}.', { n: roughly(calls), host })}</p>
          ))}
          <p class="note">
            {c.resting
              ? t('Nobody needs this chain right now, so it is resting. The next viewer or buyer wakes it.')
              : t('This chain is not resting right now.')}
          </p>
        </div>
      ))}
    </section>
  );
}
