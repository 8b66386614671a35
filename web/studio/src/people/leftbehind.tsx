// What keeps working if a member's account is disabled at the single sign-on provider, which does not tell the origin.
import type { JSX } from 'preact';
import { t } from '../lang';
import { type Grant, useGrants } from './grants';

/** Nothing ends these until an owner removes their creator or revokes them. */
const lasting =
  'invitation,key,node_invitation,offer_link,recovered_passkey,recovery_link,royalty,sale,stream_key,stripe_account,upload_link,webhook';

/** The grants that an actor has created, also through keys. */
export function createdThrough(actor: string, all: Grant[]): Grant[] {
  const actors = new Set([actor]);
  // A Set's loop also visits what is added meanwhile.
  for (const maker of actors) {
    for (const g of all) if (g.kind === 'key' && g.created_by === maker) actors.add(`key:${g.id}`);
  }
  return all.filter((g) => actors.has(g.created_by ?? ''));
}

/** Returns a function that says what a member would leave behind. It loads again whenever `version` changes. */
export function useLeftBehind(version: unknown): (member: string) => JSX.Element | undefined {
  const { page } = useGrants(`kind=${lasting}`, version);

  return (member) => {
    if (!page) return undefined;
    if (page.next_page_token) {
      return <p class="note">{t('What they created keeps working if their account is disabled.')}</p>;
    }

    const n = createdThrough(`member:${member}`, page.grants).length;
    if (n === 0) return undefined;
    return <p class="note">{t('{n} keys and grants of theirs keep working if their account is disabled.', { n })}</p>;
  };
}
