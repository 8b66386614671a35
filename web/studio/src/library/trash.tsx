// The deleted videos that can still be restored.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { day, moment } from '../format';
import { t } from '../lang';
import { go, to } from '../route';
import { ConfirmButton, EmptyState, Failed, Fault, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';

interface Deleted {
  id: string;
  title: string;
  deleted_at: string;
  expires_at: string;
}

interface Page {
  videos: Deleted[];
  next_page_token?: string;
}

/** The page Trash. */
export function Trash(): JSX.Element {
  const [token, setToken] = useState('');
  const page = useLoad<Page>(`/v1/trash?page_size=200${token && `&page_token=${token}`}`, 15_000);
  const act = useAct();
  if (page.error && !page.data) return <Failed error={page.error} again={page.reload} />;
  if (!page.data) return <Skeleton />;

  const { videos, next_page_token: next } = page.data;
  const remove = (path: string): void => void act.run(() => call('DELETE', path)).then(page.reload);
  const restore = (id: string): void =>
    void act.run(async () => {
      await call('POST', `/v1/videos/${id}:restore`, {});
      go(to('video', id));
    });

  return (
    <>
      <div class="head">
        <div>
          <h1>{t('Trash')}</h1>
          <p>{t('Deleted videos stay here for 30 days, and take up space. They come back as drafts.')}</p>
        </div>
        {videos.length > 0 && (
          <ConfirmButton
            label={t('Empty trash')}
            question={t('Delete everything in the trash for good? This cannot be undone.')}
            yes={t('Delete')}
            does={() => remove('/v1/trash')}
          />
        )}
      </div>
      <Fault error={act.error} />
      {videos.length === 0 && <EmptyState sign="" title={t('The trash is empty')} />}
      {videos.map((v) => (
        <section key={v.id} class="panel lower" aria-label={v.title}>
          <h2 dir="auto">{v.title}</h2>
          <p class="soft">
            {t('Deleted: {when}. Kept until {until}.', { when: moment(v.deleted_at), until: day(v.expires_at) })}
          </p>
          <div class="buttons up1">
            <button type="button" disabled={act.busy} onClick={() => restore(v.id)}>
              {t('Restore')}
            </button>
            <ConfirmButton
              class="plain stop"
              label={t('Delete for good')}
              question={t('Delete it for good? This cannot be undone.')}
              yes={t('Delete')}
              does={() => remove(`/v1/videos/${v.id}?permanently=true`)}
            />
          </div>
        </section>
      ))}
      {next && (
        <button type="button" onClick={() => setToken(next)}>
          {t('Older videos')}
        </button>
      )}
    </>
  );
}
