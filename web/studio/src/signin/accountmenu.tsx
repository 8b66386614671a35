// The name of whoever is signed in, and the menu behind it.
import type { JSX } from 'preact';
import { short } from '../../../player/src/text/short';
import { t } from '../lang';
import { to } from '../route';
import { SignOutButton } from './signout';
import { promptNextTime, useProvider } from './sso';
import type { Me } from '../types';
import { Menu } from '../ui/menu';

export function AccountMenu({ me }: { me: Me }): JSX.Element {
  const provider = useProvider();
  const hasPasskeys = me.kind === 'member' && !me.sso;
  return (
    <Menu class="account" label={me.name || (me.wallet ? short(me.wallet) : t('Operator'))}>
      {hasPasskeys && <a href={to('passkeys')}>{t('Your passkeys')}</a>}
      {hasPasskeys && provider && <a href={to('passkeys')}>{t('Switch to single sign-on')}</a>}
      <SignOutButton label={t('Sign out')} done={promptNextTime} />
    </Menu>
  );
}
