// Choosing files, and dropping them anywhere on the page.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lang';

/** A button that opens the browser's choice of files. */
export function Choose({ chosen, children, class: look = '', many = false, accept = 'video/*,audio/*,.mkv,.mxf,.ts,.mts,.m2ts' }: { chosen: (files: File[]) => void; children: ComponentChildren; class?: string; many?: boolean; accept?: string }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={look} onClick={() => input.current?.click()}>{children}</button>
      <input
        ref={input}
        type="file"
        hidden
        multiple={many}
        accept={accept}
        onChange={(e) => {
          const files = [...(e.currentTarget.files ?? [])];
          e.currentTarget.value = ''; // the same file can be chosen again
          if (files.length > 0) chosen(files);
        }}
      />
    </>
  );
}

/** Takes files that are dropped anywhere, and shows that while they are above the page. */
export function DropAnywhere({ dropped }: { dropped: (files: File[]) => void }): JSX.Element | null {
  const [above, setAbove] = useState(false);
  const latest = useRef(dropped);
  latest.current = dropped;
  useEffect(() => {
    const off = new AbortController();
    const on = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', then: (e: DragEvent) => void): void => {
      addEventListener(type, (e) => {
        if (!e.dataTransfer?.types.includes('Files')) return;
        e.preventDefault(); // otherwise the browser opens the file
        then(e);
      }, { signal: off.signal });
    };
    on('dragenter', () => setAbove(true));
    on('dragover', () => undefined);
    on('dragleave', (e) => { if (!e.relatedTarget) setAbove(false); });
    on('drop', (e) => {
      setAbove(false);
      const files = [...(e.dataTransfer?.files ?? [])];
      if (files.length > 0) latest.current(files);
    });
    return () => off.abort();
  }, []);
  return above ? <div class="above" aria-hidden="true"><b>{t('Drop to upload')}</b></div> : null;
}

/** Gives a file to the creator. */
export function save(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  const a = document.createElement('a');
  a.href = url;
  a.download = name;
  a.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
