// One page that sells a course: title, lessons, prices, publish. All that it shows follows from a series, its videos,
// the passes in its gate and their sales by card.
import '../css/course.css';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { absent, call } from '../api';
import { t } from '../lang';
import { go, to } from '../route';
import { useChanges } from '../saving/changes';
import { ErrorToast } from '../saving/failures';
import { useMay } from '../signin/who';
import type { Series } from '../types';
import { EmptyState, Failed, Skeleton } from '../ui/bits';
import { changing } from '../video/status';
import { createSeries, hasUnansweredRequest, newCourse } from './create';
import { Details, untitled } from './details';
import type { Editor } from './editor';
import { useEdits } from './edits';
import { Ending } from './ending';
import { Lessons } from './lessons';
import { choicesOf, isOnSale, readMarket } from './plans';
import { Preview } from './preview';
import { Prices } from './prices';
import { isPublished, lackText } from './publish';
import { Published } from './published';
import { Publishing } from './publishing';
import { type Course, readCourse, useRecords } from './records';

const poll = 2_000; // ms, while a lesson is being prepared

export function CoursePage({ id, part }: { id: string; part: string }): JSX.Element {
  // A new course keeps its fields and the focus when its address changes to that of its series.
  const shown = useRef({ id, key: 0, created: '' });
  if (id !== shown.current.id) {
    const isSameCourse = id === shown.current.created;
    shown.current = { id, key: shown.current.key + (isSameCourse ? 0 : 1), created: '' };
  }
  const created = (series: string): void => {
    shown.current.created = series;
    if (location.hash === to('course', newCourse)) go(to('course', series), true);
  };

  if (!useMay('videos:write')) return <Missing title={t('Your role does not allow changing courses')} />;
  return <Page key={shown.current.key} id={id} part={part} created={created} />;
}

function Missing({ title }: { title: string }): JSX.Element {
  const back = (
    <a class="button main" href={to('courses')}>
      {t('All courses')}
    </a>
  );
  return <EmptyState sign="no" title={title} buttons={back} />;
}

const emptyCourse = (): Course => ({ series: { id: newCourse, title: untitled() }, lessons: [] });

function Page({ id, part, created }: { id: string; part: string; created: (id: string) => void }): JSX.Element {
  const known = useRef(id); // ahead of the address while the series is being created
  const creating = useRef<Promise<string> | undefined>(undefined);
  const course = useRecords(
    async () => (known.current === newCourse ? emptyCourse() : readCourse(known.current)),
    part,
  );
  const market = useRecords(() => readMarket(known.current), `${id} ${part}`);
  const editing = useEdits(known.current);
  const changes = useChanges();

  const create = async (title: string): Promise<string> => {
    const series = await createSeries(title);
    known.current = series.id;
    created(series.id);
    await course.reload();
    return series.id;
  };
  const ensureSeries = (title = untitled()): Promise<string> => {
    if (known.current !== newCourse) return Promise.resolve(known.current);
    creating.current ??= create(title).finally(() => {
      creating.current = undefined;
    });
    return creating.current;
  };
  const save = (what: Partial<Series>, seen: object | undefined): Promise<Series> =>
    changes.store(async () => {
      const series = await call<Series>('PATCH', `/v1/series/${await ensureSeries(what.title)}`, what, { seen });
      await course.reload();
      return series;
    });

  useEffect(() => {
    if (id === newCourse && hasUnansweredRequest()) void changes.act(ensureSeries);
  }, []);

  const isChanging = course.data?.lessons.some(changing);
  useEffect(() => {
    if (!isChanging) return undefined;
    const timer = setTimeout(course.reload, poll);
    return () => clearTimeout(timer);
  }, [isChanging, course.data, course.error]);

  const reload = async (): Promise<void> => void (await Promise.all([course.reload(), market.reload()]));
  if (absent(course.error)) return <Missing title={t('There is no such course')} />;
  if (!course.data || !market.data) {
    const error = course.error ?? market.error;
    return error ? <Failed error={error} again={reload} /> : <Skeleton />;
  }

  const editor: Editor = {
    ...course.data,
    ...editing,
    market: market.data,
    choices: choicesOf(course.data.series, market.data, editing.edits),
    changes,
    ensureSeries,
    save,
    reload,
  };
  if (part === 'published') return <Published {...editor} />;
  if (part === 'delete') return <Ending {...editor} />;
  return <Form {...editor} />;
}

function stateText(editor: Editor): string {
  if (isPublished(editor) && editor.choices.some(isOnSale)) return t('On sale.');
  if (isPublished(editor)) return lackText(editor) || t('Not for sale by card.');
  if (editor.series.id === newCourse) return t('A title, a video and a price are enough to start.');
  return editor.lessons.some((v) => v.playable) ? t('Not for sale yet.') : t('Draft. Only your team can see it.');
}

function Form(editor: Editor): JSX.Element {
  const { series, changes } = editor;
  return (
    <div class="course">
      <div class="head">
        <div>
          <h1 dir="auto">{isPublished(editor) ? series.title : t('Sell a course')}</h1>
          <p>{stateText(editor)}</p>
        </div>
        <p class="note" role="status">
          {changes.status}
        </p>
      </div>
      <ErrorToast error={changes.error} />
      <div class="two">
        <div class="course-steps">
          <Details {...editor} />
          <Lessons {...editor} />
          <Prices {...editor} />
          <Publishing {...editor} />
          {series.id !== newCourse && (
            <p>
              <a href={to('course', series.id, 'delete')}>{t('Stop selling or delete')}</a>
            </p>
          )}
        </div>
        <Preview {...editor} />
      </div>
    </div>
  );
}
