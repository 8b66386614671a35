// Makes a pass for creators who have none. The operator pays for it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Fault, Ring } from '../ui/bits';
import { t } from '../lang';
import { saveBeforePublishing } from '../saving/unsaved';
import type { Collection as Pass } from '../passes/pass';
import { Validity } from '../passes/validity';
import { useAct, useLoad } from '../use';
import { Finish, type Outcome } from './finish';
import { remember } from './names';
import { type Condition, condition } from './rules';

interface Passes {
  passes: Pass[];
  /** Where somebody pays for passes. */
  chains: number[];
}

const poll = 1_000; // ms
const most = 120; // polls

/** Whether somebody pays for passes here, undefined until that is known. */
export function useCanMakePasses(): boolean | undefined {
  const { data, error } = useLoad<Passes>('/v1/passes');
  return data || error ? (data?.chains.length ?? 0) > 0 : undefined;
}

/** Waits until the pass is on the chain: before that, no rule can name it. */
async function ready(pass: Pass): Promise<Pass> {
  let p = pass;
  for (let i = 0; i < most && p.state !== 'done'; i++) {
    if (p.state === 'failed') throw new Error(p.detail || t('The pass could not be made.'));
    await new Promise((done) => setTimeout(done, poll));
    const { passes } = await call<Passes>('GET', '/v1/passes');
    p = passes.find((one) => one.contract === pass.contract) ?? p;
  }
  if (p.state !== 'done') throw new Error(p.detail || t('The blockchain is slow today. In a few minutes you can choose the pass under “Holders of a pass I already have”.'));
  return p;
}

/** Asks for a name and makes the pass. */
export function NewPass({ outcome, made }: { outcome: Outcome; made: (c: Condition, publish: boolean) => void }): JSX.Element {
  const [name, setName] = useState('');
  const [lasts, setLasts] = useState(0);
  const act = useAct();
  const make = async (publish: boolean): Promise<void> => {
    await saveBeforePublishing(); // first, or the next attempt would pay for a second pass
    const wanted = { name: name.trim(), lasts_seconds: lasts };
    const { chain, contract, name: called } = await ready(await call<Pass>('POST', '/v1/passes', wanted));
    remember({ chain, address: contract, name: called, kind: 'erc721', chain_name: '' });
    made(condition({ kind: lasts ? 'erc5643' : 'erc721', chain, contract }), publish);
  };
  return (
    <form class="field">
      <label for="new-pass">{t('What is it called?')}</label>
      <input id="new-pass" value={name} required maxLength={60} onInput={(e) => setName(e.currentTarget.value)} />
      <Validity seconds={lasts} set={setLasts} />
      <p class="note" role="status">{act.busy ? <><Ring is="turn" /> {t('Your pass is being written to the blockchain. This takes a few blocks.')}</> : t('It costs you nothing. You give or sell the passes afterwards.')}</p>
      <p class="buttons up1"><Finish creates outcome={outcome} disabled={act.busy || !name.trim()} finish={(publish) => void act.run(() => make(publish))} /></p>
      <Fault error={act.error} />
    </form>
  );
}
