// Lists of wallets. The origin reads them, as it does for the command line.
import { useEffect, useState } from 'preact/hooks';
import { call } from '../api';
import { t } from '../lang';
import type { ReadNote } from '../ui/readnotes';

/** A column that has addresses. */
export interface Column {
  number: number;
  name?: string;
  addresses: number;
  first: string;
}

/** What the origin took from a list, and what it left out. */
export interface WalletList {
  wallets: { address: string; line: number; name?: string }[];
  columns: Column[];
  needs_column: boolean;
  duplicates: number;
  left_out: number;
  /** How many of those have an email address. */
  emails?: number;
  notes: ReadNote[];
}

const settle = 250; // ms without a further key
const mostBytes = 4 << 20; // the API's limit

/** A text or a file as the body of a request. */
export function listBody(source: string | Blob): Blob {
  const body = new Blob([source], { type: 'application/octet-stream' });
  if (body.size > mostBytes)
    throw new Error(
      t('This list is larger than {size} MiB. Split it, or delete the columns that you do not need.', {
        size: mostBytes >> 20,
      }),
    );
  return body;
}

/** Reads a text or a file. `column` is a number or `all`, if the list has several columns with addresses. */
export async function readWallets(source: string | Blob, column = '', signal?: AbortSignal): Promise<WalletList> {
  return call('POST', `/v1/wallets:read${column && `?column=${column}`}`, listBody(source), signal && { signal });
}

/** The latest answer about a list. It is `current` unless the list has changed since. */
export function useWalletList(
  source: string | File,
  column: string,
): { list: WalletList | undefined; error: unknown; current: boolean } {
  const [state, setState] = useState<{ source: string | File; column: string; list?: WalletList; error?: unknown }>({
    source: '',
    column: '',
  });
  const empty = typeof source === 'string' && !source.trim();
  useEffect(() => {
    if (empty) {
      setState({ source, column });
      return undefined;
    }
    const off = new AbortController();
    const ask = (): Promise<void> =>
      readWallets(source, column, off.signal).then(
        (list) => setState({ source, column, list }),
        (error: unknown) => void (off.signal.aborted || setState({ source, column, error })),
      );
    const timer = window.setTimeout(() => void ask(), settle);
    return () => {
      off.abort();
      clearTimeout(timer);
    };
  }, [source, column, empty]);
  return { list: state.list, error: state.error, current: state.source === source && state.column === column };
}
