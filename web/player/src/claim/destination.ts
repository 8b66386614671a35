// The ways to name the wallet that gets a pass.
import { t } from '../lang';
import { discover, injected, type Wallet } from '../signin/wallets';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';

/** Gets a function that asks for the wallet's address. */
export type Chosen = (address: () => Promise<string>) => void;

const announced: Wallet[] = [];

/** Calls `found` whenever a wallet appears. */
export function watchWallets(found: () => void): void {
  discover((w) => {
    announced.push(w);
    found();
  }, new AbortController().signal);
  addEventListener('ethereum#initialized', found);
}

/** A button for each wallet of this browser. */
export function walletChoices(label: (wallet: string) => string, chosen: Chosen): Choice[] {
  const all = announced.length > 0 ? announced : [injected() ?? []].flat();
  return all.map((w) => ({
    label: label(w.name),
    action: `wallet:${w.id}`,
    icon: w.icon,
    run: () => chosen(() => w.address()),
  }));
}

// One element for the whole visit, so that an error does not delete what was typed.
const input = make('input', {
  id: 'address',
  required: '',
  autocomplete: 'off',
  spellcheck: 'false',
  placeholder: '0x…',
});

export const hasTyped = (): boolean => input.value !== '';

/** A field for a wallet that is somewhere else. Links to wallet apps would show their makers the secret. */
export function addressForm(label: string, chosen: Chosen): HTMLElement {
  const form = make(
    'form',
    {},
    make('label', { for: 'address' }, t('Your wallet’s address')),
    make('p', { class: 'soft' }, t('Copy it from “Receive” in your wallet. An address at an exchange does not work.')),
    input,
    make('button', { type: 'submit' }, label),
  );
  form.addEventListener('submit', (e) => {
    e.preventDefault();
    chosen(async () => input.value.trim());
  });
  return form;
}
