// Turns files into lessons. All lessons are made before their files are sent, so a reload keeps them and their order.
import { call } from '../api';
import type { Video } from '../types';
import { metadataOf, type Options } from '../upload/options';
import { type ActiveUpload, byTitle, running, send } from '../upload/uploads';
import { statusOf } from '../video/status';
import { readCourse } from './records';

const longestTitle = 200; // characters

const titleOf = (file: File): string =>
  [
    ...(file.name
      .replace(/\.\w+$/, '')
      .normalize()
      .trim() || file.name),
  ]
    .slice(0, longestTitle)
    .join('');

/**
 * A file with the name of a lesson that lacks its file continues that lesson. Returns the names of the files that were
 * left out, because their lessons have one.
 */
export async function addFiles(
  series: string,
  files: File[],
  options: Options,
  uploads: readonly ActiveUpload[],
): Promise<string[]> {
  const { lessons } = await readCourse(series);
  const busy = new Set(uploads.filter(running).map((u) => u.video));
  const leftOut: string[] = [];

  for (const file of files.toSorted((a, b) => byTitle(a.name, b.name))) {
    const title = titleOf(file);
    let lesson = lessons.find((v) => v.title === title);
    if (lesson && (busy.has(lesson.id) || statusOf(lesson).wants !== 'file')) {
      leftOut.push(file.name);
      continue;
    }

    if (!lesson) {
      lesson = await call<Video>('POST', '/v1/videos', { title, series, ...(options.trace && { trace: true }) });
      lessons.push(lesson);
    }
    busy.add(lesson.id);
    void send([file], { video: lesson.id, metadata: { video: lesson.id, ...metadataOf({ sound: options.sound }) } });
  }
  return leftOut;
}
