// The files that a trim or a replacement has replaced: bringing one back, keeping it for tracing, and deleting it.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { duration, type EarlierFile, type Video } from '../types';
import { ConfirmButton } from '../ui/bits';
import { useLoad } from '../use';
import { Choice, type ChoiceProps } from './choice';
import type { SectionProps } from './section';

const maxKept = 5; // as the origin counts them

/** Whether the current file of a video can be kept for tracing when it is replaced. */
export const canKeep = (v: Video): boolean => !!v.traced && (v.kept?.length ?? 0) < maxKept;

/** Asks, before the file of a traced video is replaced, whether to keep it. */
export function KeepChoice({ video: v, ...choice }: ChoiceProps & { video: Video }): JSX.Element | null {
  if (!v.traced) return null;
  const note = canKeep(v)
    ? t('For 400 days, so that copies that were made of it can still be traced. Viewers do not get it.')
    : t('This video already keeps as many files as it can. Stop keeping one under “The file” first.');
  return (
    <Choice {...choice} disabled={choice.disabled || !canKeep(v)} title={t('Keep the old file for tracing')}>
      {note}
    </Choice>
  );
}

/** What replacing the file means for tracing. Empty if the video is not traced. */
export function tracingWarning(v: Video, keeps: boolean): string {
  if (!v.traced) return '';
  return keeps
    ? t('The old file is kept, so its copies can still be traced.')
    : t('After a day, copies of the old file cannot be traced.');
}

function useEarlierFiles(v: Video): { files: EarlierFile[] } {
  const hasAny = !!(v.previous?.length || v.kept?.length);
  const list = useLoad<{ files: EarlierFile[] }>(hasAny ? `/v1/videos/${v.id}/earlier_files` : null);
  useEffect(list.reload, [v.version]);
  return (hasAny && list.data) || { files: [] };
}

/** Names the earlier file that a new file would delete. Empty if the video has room for another. */
export function useRoomWarning(v: Video): string {
  const f = useEarlierFiles(v).files.find((file) => file.deleted_by_next_change);
  if (!f) return '';
  return joined([
    t('To make room, this deletes earlier file {number} ({length}) for good.', {
      number: f.file,
      length: clock(f.duration_seconds),
    }),
    f.traced && t('Its copies cannot be traced afterwards, unless you first keep it under “The file”.'),
  ]);
}

export function EarlierFiles(part: SectionProps): JSX.Element | null {
  const { video: v, save } = part;
  const list = useEarlierFiles(v);
  const { files } = list;
  if (files.length === 0) return null;

  const until = v.previous?.at(-1)?.until;
  const toDelete = files.filter((f) => !f.kept);
  const drop = (): void => void save(() => call<Video>('POST', `/v1/videos/${v.id}:dropPrevious`, {}, { seen: list }));
  const question = [
    t('Delete the old file for good? Its viewers switch to the new one, and you cannot undo the change afterwards.'),
    toDelete.some((f) => f.traced) && t('Its copies cannot be traced afterwards.'),
    toDelete.length > 1 && t('This deletes all earlier files that you do not keep for tracing.'),
    t('A thumbnail that you took from it stays until you choose another.'),
  ];
  return (
    <div class="stack up2">
      {files.map((f) => (
        <Earlier key={f.file} {...part} file={f} seen={list} />
      ))}
      {until && (
        <p class="note">
          {t('Viewers who had started the old file can finish it until {when}.', { when: moment(until) })}
        </p>
      )}
      {toDelete.length > 0 && (
        <p>
          <ConfirmButton
            label={t('Delete the old file now')}
            question={joined(question)}
            yes={t('Delete')}
            does={drop}
          />
        </p>
      )}
    </div>
  );
}

const joined = (sentences: (string | false)[]): string => sentences.filter(Boolean).join(' ');

/** `seen` is the list that has the file, with its warnings. */
function Earlier({
  video: v,
  save,
  busy,
  file: f,
  seen,
}: SectionProps & { file: EarlierFile; seen: object }): JSX.Element {
  const post = (verb: string, more = {}): void =>
    void save(() => call<Video>('POST', `/v1/videos/${v.id}:${verb}`, { file: f.file, ...more }, { seen }));
  const length = clock(f.duration_seconds);
  const name = t('Earlier file {number} ({length})', { number: f.file, length });
  const keeps = canKeep(v);
  const when = moment(f.stored_until);
  const question = [
    t('Bring back this file ({length}) in place of the current one ({now})?', { length, now: clock(duration(v)) }),
    ...(f.undo_warnings ?? []).map(sentence),
    keeps && t('The current file is kept for tracing, until you stop keeping it here.'),
    v.traced === true && !keeps && t('Copies of the current file can then be traced for a day.'),
  ];
  return (
    <div>
      <b>{name}</b>
      <p class="note">
        {f.traced
          ? t('You can bring it back, and trace its copies, until {when}.', { when })
          : t('You can bring it back until {when}.', { when })}{' '}
        {f.deleted_by_next_change && t('The next trim or replacement deletes it.')}
      </p>
      <div class="buttons up1">
        <ConfirmButton
          label={f.undo_default ? t('Undo the last change') : t('Bring it back')}
          question={joined(question)}
          yes={t('Bring it back')}
          does={() => post('undo', { use_current_gate: f.gate_changed, keep_previous: keeps })}
        />
        {f.traced && !f.kept && (
          <button type="button" disabled={busy} onClick={() => post('keepFile')}>
            {t('Keep it for tracing')}
          </button>
        )}
        {f.kept && (
          <ConfirmButton
            label={t('Stop keeping it')}
            question={t(
              'Stop keeping this file? It is deleted once its viewers have had their day, which may be now. Its copies cannot be traced afterwards.',
            )}
            yes={t('Stop keeping it')}
            does={() => post('releaseFile')}
          />
        )}
      </div>
    </div>
  );
}
