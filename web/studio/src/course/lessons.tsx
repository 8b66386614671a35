// The lessons of a course: adding them, their order, and which of them are free.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { list } from '../format';
import { NewVideosNote, useTranscriptionSettings } from '../captions/server';
import { t } from '../lang';
import { Fault } from '../ui/bits';
import { Choose, DropAnywhere } from '../ui/files';
import { type Options, UploadOptions } from '../upload/options';
import { useUploads } from '../upload/uploads';
import { useAct } from '../use';
import { addFiles } from './addfiles';
import type { Editor } from './editor';
import { Lesson } from './lesson';
import { Order } from './order';
import { PickVideos } from './pick';
import { Step } from './step';

export function Lessons(editor: Editor): JSX.Element {
  const { lessons, changes, ensureSeries, save, reload } = editor;
  const transcription = useTranscriptionSettings().data;
  const [options, setOptions] = useState<Options>({ sound: '', trace: false });
  const [isPicking, setPicking] = useState(false);
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const uploads = useUploads();
  const act = useAct();

  const take = (files: File[]): void => {
    const add = async (): Promise<void> => setLeftOut(await addFiles(await ensureSeries(), files, options, uploads));
    void act.run(() => changes.store(() => add().finally(reload)));
  };

  const isEmpty = lessons.length === 0;
  const hint = isEmpty
    ? t('Each file becomes a lesson, in the order of their names.')
    : t('Drag a lesson, use its arrows, or type its position. Anybody can watch a free lesson.');
  return (
    <Step number={2} title={t('Lessons')} hint={hint}>
      <DropAnywhere dropped={take} />
      {!isEmpty && (
        <Order series={editor.series} videos={lessons} save={(videos, seen) => save({ videos }, seen)}>
          {(lesson, arrows) => <Lesson lesson={lesson} arrows={arrows} editor={editor} />}
        </Order>
      )}
      <div class={isEmpty ? 'course-drop tall' : 'course-drop'}>
        <p>{isEmpty ? <b>{t('Drop all your videos here')}</b> : t('Drop more videos here')}</p>
        <p class="buttons">
          <Choose many class={isEmpty ? 'main' : ''} chosen={take}>
            {t('Choose files')}
          </Choose>
          <button type="button" aria-expanded={isPicking} onClick={() => setPicking(!isPicking)}>
            {t('Add from your videos')}
          </button>
        </p>
      </div>
      <NewVideosNote settings={transcription} />
      {leftOut.length > 0 && (
        <p class="note" role="status">
          {t('Not added, because a lesson has the same name: {names}', { names: list(leftOut) })}
        </p>
      )}
      <Fault error={act.error} />
      {isPicking && <PickVideos editor={editor} close={() => setPicking(false)} />}
      <UploadOptions value={options} set={setOptions} />
    </Step>
  );
}
