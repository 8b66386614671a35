import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Facts, Setup, Step } from './steps';

interface Page extends Facts {
  steps: Step[];
  /** Loads the facts again, after a change. */
  refresh: (answer?: Setup) => void;
}

/** What the page Setup gives its rows and dialogs. */
export const PageContext = createContext<Page | undefined>(undefined);

export function useSetup(): Page {
  const page = useContext(PageContext);
  if (!page) throw new Error('useSetup is used outside the page Setup');
  return page;
}
