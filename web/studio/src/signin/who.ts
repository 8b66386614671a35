import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Me } from '../types';

/** Who is signed in. */
export const Who = createContext<Me>({ kind: 'member', scopes: [] });

/** Whether somebody may do something, such as videos:write. */
export const allows = (me: Me, scope: string): boolean => me.scopes.includes(scope);

/** Whether whoever is signed in may do it. */
export const useMay = (scope: string): boolean => allows(useContext(Who), scope);

/** Whether whoever is signed in is an owner, or has the admin token. */
export function useIsOwner(): boolean {
  const me = useContext(Who);
  return me.kind === 'admin' || me.role === 'owner';
}
