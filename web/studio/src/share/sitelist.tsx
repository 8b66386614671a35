// A list of allowed sites, with the form that adds one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { useUnsaved } from '../saving/unsaved';
import { Confirm, Fault } from '../ui/bits';
import { useAct } from '../use';
import { readAddresses, siteName } from './address';

export interface VideoSites {
  sites: string[];
  /** The sites for all videos of its creator. */
  all_videos: string[];
}

interface ListProps {
  lists: VideoSites | undefined;
  error: unknown;
  may: boolean;
  /** Whether a site can also be allowed for one video alone. */
  asksForScope: boolean;
  /** Returns the sentence that says what was done. */
  add: (sites: string[], forAll: boolean) => Promise<string>;
  remove: (site: string) => Promise<void>;
  reload: () => Promise<void>;
}

export function SiteList({ lists, error, may, asksForScope, ...actions }: ListProps): JSX.Element {
  const act = useAct();
  const [typed, setTyped] = useState('');
  useUnsaved(typed.trim() !== '');
  const [forAll, setForAll] = useState(true);
  const [said, say] = useState('');
  const [leaving, setLeaving] = useState('');
  const { sites: own = [], all_videos: common = [] } = lists ?? {};
  const all = [...new Set([...own, ...common])].sort((a, b) =>
    siteName(a)
      .replace(/^www\./, '')
      .localeCompare(siteName(b).replace(/^www\./, '')),
  );

  const run = (change: () => Promise<string>): void => {
    say('');
    void act.run(async () => say(await change().finally(actions.reload)));
  };
  const add = async (): Promise<string> => {
    const { sites, secured } = readAddresses(typed);
    const done = await actions.add(sites, forAll);
    setTyped('');
    return secured ? `${done} ${t('The page must use https: the player does not work with http.')}` : done;
  };
  const remove = async (site: string): Promise<string> => {
    await actions.remove(site);
    return t('{site} was removed.', { site: siteName(site) });
  };

  return (
    <div class="sites">
      {lists && all.length === 0 && (
        <p class="note">{t('The code works only on sites that you allow. No site is allowed yet.')}</p>
      )}
      {all.length > 0 && (
        <ul aria-label={t('Allowed sites')}>
          {all.map((site) => (
            <li key={site}>
              <span>
                {siteName(site)}
                {common.includes(site) && <small class="soft"> {t('(all videos)')}</small>}
              </span>
              {may && leaving !== site && (
                <button
                  type="button"
                  class="plain flush"
                  disabled={act.busy}
                  aria-label={t('Remove {name}', { name: siteName(site) })}
                  onClick={() => setLeaving(site)}
                >
                  {t('Remove')}
                </button>
              )}
              {leaving === site && (
                <Confirm
                  question={
                    common.includes(site)
                      ? t('All your videos stop playing on this site at once.')
                      : t('The video stops playing on this site at once.')
                  }
                  yes={t('Remove')}
                  does={() => run(() => remove(site))}
                  close={() => setLeaving('')}
                />
              )}
            </li>
          ))}
        </ul>
      )}
      {may && (
        <form
          onSubmit={(e) => {
            e.preventDefault();
            run(add);
          }}
        >
          <label for="site">{t('Your site’s address')}</label>
          <div class="beside">
            <input
              id="site"
              inputMode="url"
              autocomplete="url"
              autocapitalize="none"
              spellcheck={false}
              placeholder="example.org"
              value={typed}
              onInput={(e) => setTyped(e.currentTarget.value)}
            />
            <button type="submit" disabled={act.busy || !typed.trim()}>
              {t('Allow')}
            </button>
          </div>
          {typed && asksForScope && (
            <label class="choice">
              <input type="checkbox" checked={forAll} onChange={(e) => setForAll(e.currentTarget.checked)} />
              {t('For all my videos')}
            </label>
          )}
        </form>
      )}
      <p class="note" role="status">
        {said}
      </p>
      <Fault error={act.error ?? error} />
    </div>
  );
}
