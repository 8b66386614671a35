// The code that shows a video or a series on another site.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import '../css/share.css';
import { t } from '../lang';
import { Copy } from '../ui/bits';
import type { Form } from './code';

export function EmbedCode({ code }: { code: (form: Form) => string }): JSX.Element {
  const [form, setForm] = useState<Form>('script');
  const forms: [Form, string, string][] = [
    ['script', t('Script'), t('Fits the width of your page. Viewers sign in without leaving it.')],
    ['iframe', t('Iframe'), t('For site builders that allow no scripts. Viewers sign in in a pop-up.')],
  ];
  return (
    <>
      <fieldset class="oneof">
        <legend class="unseen">{t('Form of the code')}</legend>
        {forms.map(([which, name]) => (
          <label key={which}>
            <input type="radio" name="embed" checked={form === which} onChange={() => setForm(which)} />
            {name}
          </label>
        ))}
      </fieldset>
      <p class="note">{forms.find(([which]) => which === form)?.[2]}</p>
      <Copy text={code(form)} of={t('Embed code')} />
      <p class="note">
        {t('In WordPress, paste the code into a Custom HTML block. A pasted link plays only public videos there.')}
      </p>
    </>
  );
}
