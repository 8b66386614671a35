// What a viewer reads after a sign-out that has failed.
import { t } from '../lang';

export const stillSignedIn = (): string => t('Signing out failed, so you are still signed in. Try again.');
