// Adds a chain with its first provider.
import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { Problem } from '../api';
import { t } from '../lang';
import { change } from './change';
import { useSetup } from './context';
import { Field } from './field';
import { FormDialog } from './form';
import { providerHint } from './providers';
import type { Setup } from './steps';

const base = 8453; // recommended for its low fees
const other = 'other';

/** The known chains that the site lacks, Base first. */
function choicesOf(setup: Setup): Setup['known_chains'] {
  return setup.known_chains
    .filter((known) => !setup.chains.some((c) => c.id === known.id))
    .toSorted((a, b) => Number(b.id === base) - Number(a.id === base));
}

export function NewChainDialog({ close }: { close: () => void }): JSX.Element {
  const { setup } = useSetup();
  const [choices] = useState(() => choicesOf(setup)); // they must not change while the new chain is being saved
  const live = choices.filter((c) => !c.test);
  const [choice, setChoice] = useState(String(live[0]?.id ?? other));
  const [typedID, setTypedID] = useState('');
  const [url, setURL] = useState('');
  const select = useId();

  const save = async (): Promise<Setup> => {
    const id = Number(choice === other ? typedID : choice);
    const exists = setup.chains.some((c) => c.id === id); // the request would replace its providers
    if (exists) throw new Problem(409, 'conflict', t('Your site has this chain already.'), '/chain');
    return change('PUT', `chains/${id}`, { providers: [{ url: url.trim() }] });
  };
  const option = ({ id, name }: (typeof choices)[number]): JSX.Element => (
    <option key={id} value={id}>
      {id === base ? t('{chain} (recommended)', { chain: name }) : name}
    </option>
  );

  return (
    <FormDialog
      title={t('Choose a chain')}
      submit={t('Test and save')}
      progress={t('Testing the provider and adding the chain…')}
      save={save}
      close={close}
    >
      <div class="field">
        <label for={select}>{t('Chain')}</label>
        <select id={select} value={choice} onChange={(e) => setChoice(e.currentTarget.value)}>
          {live.map(option)}
          <optgroup label={t('Test networks')}>{choices.filter((c) => c.test).map(option)}</optgroup>
          <option value={other}>{t('Another chain')}</option>
        </select>
      </div>
      {choice === other && (
        <Field label={t('Chain ID')} field="/chain" kind="integer" required value={typedID} set={setTypedID} />
      )}
      <Field
        label={t('Provider URL')}
        field="/providers/0/url"
        kind="secret"
        required
        hint={providerHint()}
        value={url}
        set={setURL}
      />
    </FormDialog>
  );
}
