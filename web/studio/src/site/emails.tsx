// An email as customers get it, with the creator's own paragraph. The origin writes it, as it does the real ones.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { spoken, t } from '../lang';
import type { Schemas } from '../passes/pass';
import { Fault } from '../ui/bits';
import { useLoad } from '../use';

export type Sample = 'purchase' | 'membership' | 'link';
type Email = Schemas['EmailPreview'];

const languages: Email['language'][] = ['en', 'de', 'es', 'fr', 'ja', 'pt', 'zh'];

interface Props {
  sample: Sample;
  choose: (sample: Sample) => void;
  /** The preview is loaded again when this changes. */
  updatedAt: string | undefined;
}

export function EmailPreview({ sample, choose, updatedAt }: Props): JSX.Element {
  const [language, setLanguage] = useState('');
  const loaded = useLoad<Email>(`/v1/site/emails/${sample}${language && `?language=${language}`}`);
  useEffect(loaded.reload, [updatedAt]);

  // The page keeps its place while another choice loads.
  const [last, setLast] = useState<Email>();
  if (loaded.data && loaded.data !== last) setLast(loaded.data);
  const email = loaded.data ?? last;
  const names = new Intl.DisplayNames(spoken(), { type: 'language' });

  return (
    <section class="panel email-preview" aria-labelledby="preview-title">
      <h3 id="preview-title">{t('Preview')}</h3>
      <div class="buttons up1">
        <select aria-label={t('Email')} value={sample} onChange={(e) => choose(e.currentTarget.value as Sample)}>
          <option value="purchase">{t('A purchase')}</option>
          <option value="membership">{t('A new membership')}</option>
          <option value="link">{t('A link that you send')}</option>
        </select>
        <select
          aria-label={t('Language of the email')}
          value={language || email?.language}
          onChange={(e) => setLanguage(e.currentTarget.value)}
        >
          {languages.map((tag) => (
            <option key={tag} value={tag}>
              {names.of(tag)}
            </option>
          ))}
        </select>
      </div>
      {email && (
        <article class="up2" lang={email.language} aria-busy={!loaded.data}>
          <b>{email.subject}</b>
          <p class="up1">{email.text}</p>
        </article>
      )}
      <Fault error={loaded.error} />
    </section>
  );
}
