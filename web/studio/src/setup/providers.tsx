// Replaces, adds and removes the providers of a chain.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lang';
import { change } from './change';
import { Field } from './field';
import { FormDialog } from './form';
import { Reach } from './reach';
import { Action, MoveNote } from './row';
import type { Chain, Setup } from './steps';

const maxProviders = 8; // as in the API

interface Provider {
  key: number;
  /** Of the saved provider. Empty for an added one. */
  host: string;
  /** What is typed. Undefined while the saved provider is kept. */
  url?: string;
}

export const providerHint = (): string =>
  t(
    'Create an account at a provider such as Alchemy, Infura or QuickNode, and copy its HTTPS address for this chain. The address contains your key, so it is never shown again.',
  );

export function ProvidersDialog({ chain, close }: { chain: Chain; close: () => void }): JSX.Element {
  const isInFile = chain.source === 'file'; // the studio cannot keep the file's providers
  const [providers, setProviders] = useState<Provider[]>(
    isInFile ? [{ key: 0, host: '', url: '' }] : chain.hosts.map((host, key) => ({ key, host })),
  );
  const nextKey = useRef(providers.length);

  // Each button disappears or adds a field, so the focus moves to the provider that comes next.
  const list = useRef<HTMLUListElement>(null);
  const [focusAt, setFocusAt] = useState<{ index: number }>();
  useEffect(() => {
    if (focusAt) list.current?.children[focusAt.index]?.querySelector<HTMLElement>('input, button')?.focus();
  }, [focusAt]);

  const type = (index: number, url: string): void =>
    setProviders(providers.map((p, i) => (i === index ? { ...p, url } : p)));
  const replace = (index: number): void => {
    type(index, '');
    setFocusAt({ index });
  };
  const remove = (index: number): void => {
    setProviders(providers.filter((_, i) => i !== index));
    setFocusAt({ index: Math.max(index - 1, 0) });
  };
  const add = (): void => {
    setProviders([...providers, { key: nextKey.current++, host: '', url: '' }]);
    setFocusAt({ index: providers.length });
  };
  const save = (): Promise<Setup> => {
    const entries = providers.map(({ host, url }) => (url === undefined ? { host } : { url: url.trim() }));
    return change('PUT', `chains/${chain.id}`, { providers: entries, force: isInFile });
  };

  return (
    <FormDialog
      title={t('Providers of {chain}', { chain: chain.name })}
      submit={t('Test and save')}
      progress={t('Testing the providers…')}
      save={save}
      close={close}
    >
      {isInFile && <MoveNote />}
      <p class="note">
        {t(
          'Your site prefers the first provider, and uses the others when it fails. Nothing changes unless every new one passes the test.',
        )}
      </p>
      <ul class="setup-providers" ref={list}>
        {providers.map((p, i) => (
          <li key={p.key}>
            {p.url === undefined ? (
              <>
                <b>{p.host}</b>
                <Action label={t('Replace')} open={() => replace(i)} />
              </>
            ) : (
              <Field
                label={t('Provider URL')}
                field={`/providers/${i}/url`}
                kind="secret"
                required
                hint={p.host ? t('It replaces {host}, and is never shown again.', { host: p.host }) : providerHint()}
                value={p.url}
                set={(url) => type(i, url)}
              />
            )}
            <button type="button" class="plain flush" disabled={providers.length === 1} onClick={() => remove(i)}>
              {t('Remove')}
            </button>
          </li>
        ))}
      </ul>
      {providers.length < maxProviders && (
        <p>
          <button type="button" onClick={add}>
            {t('Add a provider')}
          </button>
        </p>
      )}
      <Reach chain={chain} />
    </FormDialog>
  );
}
