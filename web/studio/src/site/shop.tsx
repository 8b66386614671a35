// The link to the creator's shop, for all videos of a series or a pass. Both fields save themselves.
import type { JSX } from 'preact';
import { call } from '../api';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { field, useAutosave } from '../saving/autosave';
import { useChanges } from '../saving/changes';
import { NotSaved } from '../saving/failures';
import { useMay } from '../signin/who';
import { Fault } from '../ui/bits';
import { useLoad } from '../use';

type Offer = Schemas['Offer'];

/** `path` is that of the offer. */
export function ShopLink({ path, note }: { path: string; note: string }): JSX.Element {
  const offer = useLoad<Offer>(path, 5_000); // a price by card changes it too
  const isByCard = !!offer.data?.url?.includes('/buy?sale=');
  const own = isByCard ? undefined : offer.data;
  const changes = useChanges();
  const may = useMay('videos:write');
  const save = (what: Offer, seen: object | undefined): Promise<Offer> =>
    changes.store(() => call<Offer>('PATCH', path, what, { seen }).then(offer.set));
  const url = useAutosave(offer.data, own?.url ?? '', (text, seen) =>
    save({ url: text, ...(isByCard && { words: '' }) }, seen),
  );
  const words = useAutosave(offer.data, own?.words ?? '', (text, seen) => save({ words: text }, seen));
  return (
    <section class="panel stack" aria-labelledby="shop-title">
      <div>
        <h2 id="shop-title">{t('Your shop')}</h2>
        <p class="note up1">
          {isByCard ? t('Strangers are offered your prices by card. A link here is shown beside them.') : note}
        </p>
      </div>
      <div class="field">
        <label for="shop-url">{t('Link to your shop')}</label>
        <input id="shop-url" inputMode="url" spellcheck={false} disabled={!may || !offer.data} {...field(url)} />
        <NotSaved draft={url} />
      </div>
      {(url.value || words.value) && (
        <div class="field">
          <label for="shop-words">{t('Button label')}</label>
          <input
            id="shop-words"
            dir="auto"
            placeholder={t('Buy the course for $49')}
            disabled={!may}
            {...field(words)}
          />
          <NotSaved draft={words} />
        </div>
      )}
      <Fault error={offer.error} />
      <p class="note" role="status">
        {changes.statusOf(url.isUnsaved || words.isUnsaved)}
      </p>
    </section>
  );
}
