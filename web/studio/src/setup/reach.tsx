import type { JSX } from 'preact';
import { list } from '../format';
import { t } from '../lang';
import { useSetup } from './context';
import type { Chain } from './steps';

/** Says on which servers a chain's providers apply, if the cluster has others that matter. */
export function Reach({ chain }: { chain: Chain }): JSX.Element {
  const { node } = useSetup().setup;
  const hasOtherWatchers = chain.other_watchers.length > 0;

  return (
    <>
      {!chain.watched_here && (
        <p>
          {t(
            'These providers apply only to the server {node}, which pays fees through them. They do not decide who may watch.',
            { node },
          )}
        </p>
      )}
      {chain.watched_here && hasOtherWatchers && (
        <p>{t('These providers apply only to the server {node}.', { node })}</p>
      )}
      {hasOtherWatchers && (
        <p>
          {t('The chain is also read by {nodes}, where the operator changes providers in the configuration file.', {
            nodes: list(chain.other_watchers),
          })}
        </p>
      )}
      {chain.unknown_to.length > 0 && (
        <p class="setup-warning">
          {t(
            'This chain is missing on {nodes}. Before a video needs a pass on it, the operator must add this line to the configuration file there:',
            { nodes: list(chain.unknown_to) },
          )}{' '}
          <code>{`chains: [{id: ${chain.id}}]`}</code>. {t('A watcher also needs its providers, under')}{' '}
          <code>rpc</code>.
        </p>
      )}
    </>
  );
}
