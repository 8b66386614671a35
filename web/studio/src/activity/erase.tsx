// Erases a viewer's wallet from the origin, for a viewer who asks for it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { ConfirmButton, Fault, Ring } from '../ui/bits';
import { t } from '../lang';
import { useAct } from '../use';
import { useMay } from '../signin/who';

const isAddress = (text: string): boolean => /^0x[0-9a-f]{40}$/i.test(text);

/** Asks for a wallet and erases it. Members who may not erase see nothing. */
export function Erase({ erased }: { erased?: () => void }): JSX.Element | null {
  const may = useMay('people:write');
  const [open, setOpen] = useState(false);
  const [wallet, setWallet] = useState('');
  const [done, setDone] = useState(false);
  const act = useAct();
  if (!may) return null;
  if (!open)
    return (
      <p class="apart">
        <button type="button" class="plain" onClick={() => setOpen(true)}>
          {t('Erase a viewer’s data')}
        </button>
      </p>
    );
  const erase = (): void =>
    void act
      .run(() => call('DELETE', `/v1/events?wallet=${wallet}`))
      .then((ok) => {
        if (!ok) return;
        setWallet('');
        setDone(true);
        erased?.();
      });
  return (
    <section class="panel apart field">
      <label for="erase-wallet">{t('Wallet address to erase')}</label>
      <input
        id="erase-wallet"
        value={wallet}
        placeholder="0x…"
        spellcheck={false}
        autocomplete="off"
        disabled={act.busy}
        onInput={(e) => {
          setWallet(e.currentTarget.value.trim());
          setDone(false);
        }}
      />
      <p class="note" role="status">
        {act.busy && <Ring is="turn" />}{' '}
        {done
          ? t(
              'The wallet was erased. Allow lists keep it until you edit their gates, and running sessions until they end.',
            )
          : t(
              'This deletes its viewing history and unlinks it from sites. The viewer keeps their passes, and a member is still charged.',
            )}
      </p>
      {wallet !== '' && !isAddress(wallet) && (
        <p class="note" role="status">
          {t(
            'Enter the full address: 0x and 40 characters. Ask the viewer for it, or copy it from “show proof” on one of their decisions.',
          )}
        </p>
      )}
      {isAddress(wallet) && !act.busy && (
        <div>
          <ConfirmButton
            label={t('Erase')}
            question={t('Erase this wallet? This cannot be undone.')}
            yes={t('Erase')}
            does={erase}
          />
        </div>
      )}
      <Fault error={act.error} />
    </section>
  );
}
