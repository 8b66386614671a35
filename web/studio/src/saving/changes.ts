// Sends the changes of one page in the order in which they were made.
import { useRef, useState } from 'preact/hooks';
import { time } from '../format';
import { t } from '../lang';
import { useAct } from '../use';
import { useAnyUnsaved } from './unsaved';

type Change = () => Promise<unknown>;

export interface Changes {
  /** For a field. It rejects on failure, and disables no button, because the click that left the field would be lost. */
  store: <T>(change: () => Promise<T>) => Promise<T>;
  /** For a button. It sets `busy` and `error`, and returns whether the change was made. */
  act: (change: Change) => Promise<boolean>;
  busy: boolean;
  error: unknown;
  /** Says whether the page is saved. */
  status: string;
  /** The same for one panel, whatever is typed elsewhere on the page. */
  statusOf: (isUnsaved: boolean) => string;
}

export function useChanges(): Changes {
  const { busy, error, run } = useAct();
  const [sending, setSending] = useState(0);
  const [savedAt, setSavedAt] = useState('');
  const unsaved = useAnyUnsaved();
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  const store = async <T>(change: () => Promise<T>): Promise<T> => {
    setSending((n) => n + 1);
    const sent = queue.current.then(change, change);
    queue.current = sent;
    const answer = await sent.finally(() => setSending((n) => n - 1));
    setSavedAt(time(new Date()));
    return answer;
  };
  const statusOf = (isUnsaved: boolean): string => {
    if (sending > 0) return t('Saving');
    if (isUnsaved) return t('Unsaved changes');
    return savedAt && !error ? t('All changes saved at {time}', { time: savedAt }) : '';
  };
  return { store, act: (change) => run(() => store(change)), busy, error, status: statusOf(unsaved), statusOf };
}
