// What the gates do, as it happens: who watches, who was refused or cut off, and the proof.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { EmptyState, Skeleton, Copy, Failed, Notice, Ring } from '../ui/bits';
import { list } from '../format';
import { useNames } from '../gate/names';
import { t } from '../lang';
import { Day } from './day';
import { allTypes, type Activity, useEvents } from './events';
import { Entry } from './entry';
import { FailureEntry, usePassNames } from './failure';
import { usePeople } from './people';
import { Erase } from './erase';
import { withoutRepeats } from './lines';
import type { Video } from '../types';
import { to } from '../route';
import { useLoad } from '../use';

const tabs = (): [string, string][] => [
  ['', t('All')],
  ['access.revoked', t('Cut off')],
  ['access.denied', t('Refused')],
  ['pass.failed', t('Problems')],
];

const settle = 300; // ms after the last event

/** The page "Activity". */
export function ActivityPage(): JSX.Element {
  const activity = useLoad<Activity>('/v1/activity', 5_000);
  const [type, setType] = useState<string>('');
  const events = useEvents(type || allTypes.join());
  const names = useNames();
  const a = activity.data;
  const watched = a?.videos.filter((v) => v.watching > 0) ?? [];
  const present = watched.flatMap((v) => v.wallets ?? []).map((wallet) => ({ wallet }));
  const people = usePeople([...present, ...(events.all ?? [])]);
  const passes = usePassNames(events.all ?? []);
  const newest = events.all?.[0]?.id;
  useEffect(() => {
    const timer = setTimeout(activity.reload, settle); // what has just happened changes the numbers
    return () => clearTimeout(timer);
  }, [newest, activity.reload]);
  if (events.error && !events.all) return <Failed error={events.error} again={events.reload} />;
  if (!events.all || (!a && !activity.error))
    return (
      <>
        <div class="head">
          <div>
            <h1>{t('Activity')}</h1>
          </div>
        </div>
        <Skeleton />
      </>
    );
  if (events.all.length === 0 && !type && !a?.watching)
    return (
      <>
        <Quiet />
        <Erase key="erase" />
      </>
    );
  return (
    <>
      <div class="head">
        <div>
          <h1>
            {a
              ? a.watching > 0
                ? t('{n} people are watching', { n: a.watching })
                : t('Nobody is watching now')
              : t('Activity')}
          </h1>
          {a && (
            <p>
              {cutOffs(a.today)} {a.today.restored > 0 && t('{n} got access back.', { n: a.today.restored })}
            </p>
          )}
        </div>
        <p class="note" role="status">
          {events.live ? (
            <>
              <Ring is="in" /> {t('Up to date')}
            </>
          ) : (
            <>
              <Ring is="turn" /> {t('Connecting')}
            </>
          )}
        </p>
      </div>
      {events.live === false && (
        <Notice bad sign="cut" title={t('This page has lost its connection')}>
          {t(
            'Passes are still checked, and viewers who lose theirs are still cut off. The list catches up when the connection is back.',
          )}
        </Notice>
      )}
      {a && a.curve.length > 1 && <Day activity={a} />}
      <div class={watched.length > 0 ? 'two' : ''}>
        <section>
          <div class="part-head">
            <h2>{t('Every decision, as it happens')}</h2>
            <div class="series">
              {tabs().map(([is, name]) => (
                <button type="button" key={is} class="tab" aria-pressed={is === type} onClick={() => setType(is)}>
                  {name}
                </button>
              ))}
            </div>
          </div>
          {events.all.length > 0 ? (
            <ol class="sheet">
              {withoutRepeats(events.all).map((e) => {
                const person = people[e.wallet?.toLowerCase() ?? ''];
                return e.type === 'pass.failed' ? (
                  <FailureEntry key={e.id} event={e} passes={passes} person={person} />
                ) : (
                  <Entry key={e.id} event={e} names={names} person={person} />
                );
              })}
            </ol>
          ) : (
            <p class="soft">{t('None in the last 30 days.')}</p>
          )}
          {events.more && (
            <p class="up2">
              <button type="button" onClick={events.more}>
                {t('Show more')}
              </button>
            </p>
          )}
        </section>
        {watched.length > 0 && (
          <aside>
            <div class="part-head">
              <h2>{t('Watching now')}</h2>
            </div>
            <ul class="now">
              {watched.map((v) => (
                <li key={v.video}>
                  <h3>
                    <a href={to('video', v.video)}>{v.title}</a>
                    <span>{v.watching}</span>
                  </h3>
                  <p class="people">
                    {list([
                      ...(v.wallets ?? []).map((wallet) => people[wallet.toLowerCase()] || short(wallet)),
                      ...(v.watching > (v.wallets ?? []).length
                        ? [t('{n} more', { n: v.watching - (v.wallets ?? []).length })]
                        : []),
                    ])}
                  </p>
                </li>
              ))}
            </ul>
          </aside>
        )}
      </div>
      <Erase key="erase" erased={events.reload} />
    </>
  );
}

function cutOffs({ revoked: n, revoked_by_rule: rule }: Activity['today']): string {
  if (n === 0) return t('Nobody was cut off in the last 24 hours.');
  return rule > 0
    ? t('{n} viewers were cut off in the last 24 hours, {rule} because the rule changed.', { n, rule })
    : t('{n} viewers were cut off in the last 24 hours.', { n });
}

/** Before anybody has watched, the next thing to do is to send a link. */
function Quiet(): JSX.Element {
  const v = useLoad<{ videos: Video[] }>('/v1/videos?page_size=1&state=published').data?.videos[0];
  return (
    <>
      <EmptyState
        sign="idle"
        title={t('Nobody has watched yet')}
        buttons={
          !v && (
            <a class="button main" href={to('videos')}>
              {t('Go to videos')}
            </a>
          )
        }
      >
        {t('Whoever opens the link of a video shows up here within a second.')}
      </EmptyState>
      {v?.watch_url && (
        <div class="first">
          <Copy main text={v.watch_url} label={t('Copy the link')} of={v.title} />
        </div>
      )}
    </>
  );
}
