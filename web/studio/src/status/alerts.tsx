// The addresses that are emailed when a check fails. Only owners see them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { useUnsaved } from '../saving/unsaved';
import { SetupLink } from '../setup/link';
import { Fault, Ring } from '../ui/bits';
import { useAct, useLoad } from '../use';

type Recipients = Schemas['Alerts'];

/** Spaces separate addresses too, but not within one that has a name: Ida Berg <ida@example.org>. */
const addressesIn = (text: string): string[] =>
  text
    .split(/[,;]/)
    .flatMap((part) => (part.includes('<') ? part.trim() : part.split(/\s+/)))
    .filter(Boolean);

export function Alerts({ changed }: { changed: () => void }): JSX.Element {
  const stored = useLoad<Recipients>('/v1/alerts', 3_000);
  const [typed, setTyped] = useState<string>();
  const act = useAct();
  useUnsaved(typed !== undefined);

  const all = stored.data;
  const save = (event: Event): void => {
    event.preventDefault();
    const addresses = addressesIn(typed ?? '');
    void act.run(async () => {
      stored.set(await call<Recipients>('PUT', '/v1/alerts', { addresses }));
      setTyped(undefined);
      changed();
    });
  };
  const test = (): void => void act.run(async () => stored.set(await call<Recipients>('POST', '/v1/alerts:test')));
  const mayTest = typed === undefined && all?.sends_mail && all.addresses.length > 0;

  return (
    <form class="panel stack apart" aria-labelledby="alerts-title" onSubmit={save}>
      <div>
        <h2 id="alerts-title">{t('Who gets alerts')}</h2>
        <p class="note up1">
          {t('Each address gets one email when a check fails, and another when that is over.')}{' '}
          {all?.sends_mail === false && (
            <>
              {t('Email is not set up yet, so none is sent.')} <SetupLink />
            </>
          )}
        </p>
      </div>
      <div class="field">
        <label for="alert-addresses">{t('Email addresses')}</label>
        <input
          id="alert-addresses"
          inputMode="email"
          autocapitalize="none"
          spellcheck={false}
          disabled={!all}
          aria-describedby="alert-hint"
          value={typed ?? all?.addresses.join(', ') ?? ''}
          onInput={(e) => setTyped(e.currentTarget.value)}
        />
        <p id="alert-hint" class="note">
          {t('Up to ten, separated by commas.')}
        </p>
      </div>
      <div class="buttons">
        <button type="submit" class={typed === undefined ? '' : 'main'} disabled={typed === undefined || act.busy}>
          {t('Save')}
        </button>
        <button type="button" disabled={!mayTest || act.busy} onClick={test}>
          {t('Send a test email')}
        </button>
      </div>
      <Fault error={act.error ?? stored.error} />
      <ul aria-live="polite">
        {all?.last_emails.map((email) => (
          <LastEmail key={email.address} email={email} />
        ))}
      </ul>
    </form>
  );
}

function LastEmail({ email: e }: { email: Schemas['AlertEmail'] }): JSX.Element {
  const values = { address: e.address, when: moment(e.at) };
  const outcome = {
    sent: t('The last email to {address} was sent at {when}.', values),
    waiting: t('An email to {address} has been waiting since {when}.', values),
    refused: t('The last email to {address} was refused at {when}.', values),
  }[e.state];
  const sign = e.state === 'sent' ? 'in' : 'turn';

  return (
    <li class="note">
      <Ring is={e.detail ? 'cut' : sign} /> {outcome} {e.detail && sentence(e.detail)}
    </li>
  );
}
