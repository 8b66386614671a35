// Makes a pass for creators who have none. The operator pays for it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Fault, Ring } from '../ui/bits';
import { t } from '../lang';
import { saveBeforePublishing } from '../saving/unsaved';
import { ChainChoice } from '../passes/chainchoice';
import { CustodyNote, useNewEmailLogin } from '../passes/emaillogin';
import type { Collection as Pass } from '../passes/pass';
import { Validity } from '../passes/validity';
import { useAct, useLoad } from '../use';
import { deployed } from './deployed';
import { Finish, type Outcome } from './finish';
import { remember } from './names';
import { type Condition, condition } from './rules';

interface Passes {
  passes: Pass[];
  /** Where somebody pays for passes. */
  chains: number[];
}

/** Whether somebody pays for passes here, undefined until that is known. */
export function useCanMakePasses(): boolean | undefined {
  const { data, error } = useLoad<Passes>('/v1/passes');
  return data || error ? (data?.chains.length ?? 0) > 0 : undefined;
}

/** Asks for a name and makes the pass. */
export function NewPass({ outcome, made }: { outcome: Outcome; made: (c: Condition, publish: boolean) => void }): JSX.Element {
  const [name, setName] = useState('');
  const [lasts, setLasts] = useState(0);
  const [chosen, setChosen] = useState<number>();
  const emailLogin = useNewEmailLogin();
  const act = useAct();
  const make = async (publish: boolean): Promise<void> => {
    await saveBeforePublishing(); // first, or the next attempt would pay for a second pass
    const wanted = { name: name.trim(), lasts_seconds: lasts, chain: chosen, email_login: emailLogin };
    const { chain, contract, name: called } = await deployed(await call<Pass>('POST', '/v1/passes', wanted));
    remember({ chain, address: contract, name: called, kind: 'erc721', chain_name: '' });
    made(condition({ kind: lasts ? 'erc5643' : 'erc721', chain, contract }), publish);
  };
  return (
    <form class="field">
      <label for="new-pass">{t('What is it called?')}</label>
      <input id="new-pass" value={name} required maxLength={60} onInput={(e) => setName(e.currentTarget.value)} />
      <Validity seconds={lasts} set={setLasts} />
      <ChainChoice chain={chosen} set={setChosen} />
      {emailLogin && <CustodyNote />}
      <p class="note" role="status">{act.busy ? <><Ring is="turn" /> {t('Your pass is being written to the blockchain. This takes a few blocks.')}</> : t('It costs you nothing. You give or sell the passes afterwards.')}</p>
      <p class="buttons up1"><Finish creates outcome={outcome} disabled={act.busy || !name.trim()} finish={(publish) => void act.run(() => make(publish))} /></p>
      <Fault error={act.error} />
    </form>
  );
}
