import type { JSX } from 'preact';
import { t } from '../lang';
import { to } from '../route';
import { useIsOwner } from '../signin/who';

/** Leads owners to the page Setup. Others see nothing. */
export function SetupLink(): JSX.Element | null {
  return useIsOwner() ? <a href={to('setup')}>{t('Open Setup')}</a> : null;
}
