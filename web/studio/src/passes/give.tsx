// Gives a pass to each wallet of a list. The operator pays.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { call } from '../api';
import { sentence } from '../errors';
import { People } from '../gate/people';
import { read } from '../gate/rules';
import type { WalletList } from '../gate/wallets';
import { t } from '../lang';
import { go } from '../route';
import type { Gate } from '../types';
import { Fault, Ring } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { handList } from './handedlist';
import { type Collection, pageOf, same } from './pass';
import { Term } from './validity';

const mostGiven = 10_000; // wallets of one list
const perRequest = 1_000; // wallets

/** Returns how many of the wallets had been given a pass before. */
async function giveAll(pass: Collection, people: WalletList['wallets'], lasts: number): Promise<number> {
  let had = 0;
  for (let i = 0; i < people.length; i += perRequest) {
    const some = people.slice(i, i + perRequest);
    const names = Object.fromEntries(some.filter((w) => w.name).map((w) => [w.address, w.name]));
    const body = { wallets: some.map((w) => w.address), names, lasts_seconds: lasts };
    had += (await call<{ had_one: number }>('POST', `/v1/passes/${pass.contract}:give`, body)).had_one;
  }
  return had;
}

/** The form, and how far the gifts are. */
export function Give({ pass, given }: { pass: Collection; given: () => void }): JSX.Element {
  const { waiting, done, failed } = pass.given;
  const [open, setOpen] = useState(done + waiting === 0);
  const [round, setRound] = useState(0);
  const [had, setHad] = useState(0);
  const [lasts, setLasts] = useState(0);
  const act = useAct();
  const give = async (people: WalletList['wallets']): Promise<void> => {
    setHad(await giveAll(pass, people, lasts).finally(given));
    setRound(round + 1); // an empty form for the next ones
  };
  const makeLinks = (list: string | File): void => {
    handList(list);
    go(pageOf(pass, 'links'));
  };
  return (
    <>
      <details open={open} onToggle={(e) => setOpen(e.currentTarget.open)}>
        <summary>{t('Give passes for {name} to people', { name: pass.name })}</summary>
        <p class="note up1">
          {t('This form needs their wallets.')}{' '}
          <a href={pageOf(pass, 'links')}>{t('For email addresses, use claim links.')}</a>
        </p>
        <Term usual={pass.lasts_seconds} seconds={lasts} set={setLasts} />
        <People
          key={round}
          most={mostGiven}
          makeLinks={makeLinks}
          actions={(_, people) => (
            <button
              type="button"
              class="main"
              disabled={act.busy || people.length === 0}
              onClick={() => void act.run(() => give(people))}
            >
              {t('Give each of them a pass')}
            </button>
          )}
        />
        <Fault error={act.error} />
      </details>
      <p class="note up1" role="status">
        {waiting > 0 && (
          <>
            <Ring is="turn" /> {t('{n} passes are on their way.', { n: waiting })}{' '}
          </>
        )}
        {done > 0 && (
          <>
            <Ring is="in" /> {t('{n} passes have arrived.', { n: done })}
          </>
        )}
        {had > 0 && ` ${t('{n} wallets had one already.', { n: had })}`}
        {failed > 0 && ` ${t('{n} did not arrive.', { n: failed })}`}
        {pass.detail && ` ${sentence(pass.detail)}`}
      </p>
    </>
  );
}

/** The ways to hand out the pass that a gate asks for. `arrived` gets how many gifts have arrived. */
export function GivePasses({ gate, arrived }: { gate: Gate; arrived?: (n: number) => void }): JSX.Element | null {
  const list = useLoad<{ passes: Collection[] }>('/v1/passes?page_size=200', 3_000);
  const wanted = read(gate)?.ways.flat() ?? [];
  const own = list.data?.passes.find((p) => wanted.some((c) => same(c.contract, p.contract) && c.chain === p.chain));
  const given = own?.given.done ?? 0;
  useEffect(() => arrived?.(given), [given]);
  const pass = own ?? wanted.find((c) => c.kind === 'erc721' || c.kind === 'erc5643');
  if (!pass) return null;
  return (
    <div class="up2">
      <p class="buttons">
        {own && (
          <a class="button" href={pageOf(pass, 'links')}>
            {t('Send claim links')}
          </a>
        )}
        <a class="button plain flush" href={pageOf(pass, 'sales')}>
          {t('Sell passes')}
        </a>
        <a class="button plain flush" href={pageOf(pass)}>
          {t('Holders')}
        </a>
      </p>
      {own && <Give pass={own} given={list.reload} />}
    </div>
  );
}
