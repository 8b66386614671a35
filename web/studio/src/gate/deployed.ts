// A new pass takes some blocks to reach the chain. Until then, no rule can name it.
import { call } from '../api';
import { t } from '../lang';
import { type Collection, same } from '../passes/pass';

const poll = 1_000; // ms
const most = 120; // polls

const newest = async (): Promise<Collection[]> => (await call<{ passes: Collection[] }>('GET', '/v1/passes')).passes;

/** Waits until a pass is on the chain. */
export async function deployed(pass: Collection): Promise<Collection> {
  let p = pass;
  for (let i = 0; i < most && p.state !== 'done'; i++) {
    if (p.state === 'failed') throw new Error(p.detail || t('The pass could not be made.'));
    await new Promise((done) => setTimeout(done, poll));
    p = (await newest()).find((one) => one.contract === pass.contract) ?? p;
  }
  if (p.state === 'done') return p;
  throw new Error(
    p.detail ||
      t(
        'The blockchain is slow today. In a few minutes you can choose the pass under “Holders of a pass I already have”.',
      ),
  );
}

/** Waits for the studio's own pass with this name or address, if it is still on its way. */
export async function awaitNewPass(text: string): Promise<void> {
  const isMeant = (p: Collection): boolean => p.name.toLowerCase() === text.toLowerCase() || same(p.contract, text);
  const pass = (await newest()).find((p) => p.state !== 'done' && p.state !== 'failed' && isMeant(p));
  if (pass) await deployed(pass);
}
