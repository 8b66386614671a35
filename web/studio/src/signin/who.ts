import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Me } from '../types';

/** Who is signed in. */
export const Who = createContext<Me>({ kind: 'member', scopes: [] });

/** Asks the origin who is signed in, after a sign-in from within a page. */
export const RefreshWho = createContext(async (): Promise<void> => undefined);

/** Whether somebody may do something, such as videos:write. */
export const allows = (me: Me, scope: string): boolean => me.scopes.includes(scope);

/** Whether whoever is signed in may do it. */
export const useMay = (scope: string): boolean => allows(useContext(Who), scope);

/** Whether somebody is an owner, or has the admin token. */
export const isOwner = (me: Me): boolean => me.kind === 'admin' || me.role === 'owner';

/** Whether that is true of whoever is signed in. */
export const useIsOwner = (): boolean => isOwner(useContext(Who));
