// The link, and the code for other sites.
import type { JSX } from 'preact';
import { Copy } from '../bits';
import { t } from '../lang';
import { embedCode } from '../publish';
import type { SectionProps } from './section';

export function Share({ video: v }: SectionProps): JSX.Element {
  return (
    <section class="panel">
      <h2>{t('Share')}</h2>
      {!v.watch_url && <p class="note">{t('There will be a link as soon as a region plays your videos.')}</p>}
      {v.watch_url && (
        <>
          {v.state !== 'published' && <p class="note">{t('It works once the video is published. You can send it now.')}</p>}
          <p class="label">{t('Link')}</p>
          <Copy text={v.watch_url} of={t('Link')} />
          <p class="label">{t('For your own site')}</p>
          <Copy text={embedCode(v)} of={t('For your own site')} />
        </>
      )}
    </section>
  );
}
