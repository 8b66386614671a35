// Title and description, which everybody can read.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { field, useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import { ConfirmLoss, type LossQuestion } from '../customers/loss';
import { Fault } from '../ui/bits';
import { t } from '../lang';
import { change } from './actions';
import { joinQuestion } from '../series/join';
import { useAct, useSeries } from '../use';
import type { SectionProps } from './section';
import { Title } from './title';

export function About({ video: v, save, store }: SectionProps): JSX.Element {
  const description = useAutosave(v, v.description ?? '', (text, seen) => store(() => change(v.id, { description: text }, seen)));
  return (
    <section class="stack">
      <Title video={v} store={store} />
      <div class="field">
        <label for="about">{t('Description')}</label>
        <textarea id="about" dir="auto" rows={4} {...field(description)} />
        <NotSaved draft={description} />
      </div>
      <p class="note">{t('Everybody can see the title, description and thumbnail, with or without a pass.')}</p>
      <InSeries video={v} save={save} />
    </section>
  );
}

function InSeries({ video: v, save }: Pick<SectionProps, 'video' | 'save'>): JSX.Element | null {
  const all = useSeries();
  const [chosen, setChosen] = useState<{ id: string; question: Omit<LossQuestion, 'does'> }>(); // but not confirmed yet
  const act = useAct();
  if (all.length === 0) return null;
  const move = (series: string): void => void save(() => change(v.id, { series }, v));
  const choose = (id: string): void => void act.run(async () => {
    const question = await joinQuestion([v], id, all);
    setChosen(question ? { id, question } : undefined);
    if (!question) move(id);
  });
  return (
    <div class="field">
      <label for="series">{t('Series')}</label>
      <select id="series" value={chosen?.id ?? v.series ?? ''} onChange={(e) => choose(e.currentTarget.value)}>
        <option value="">{t('None')}</option>
        {all.map((s) => <option key={s.id} value={s.id}>{s.title}</option>)}
      </select>
      {chosen && <ConfirmLoss {...chosen.question} does={() => move(chosen.id)} close={() => setChosen(undefined)} />}
      <Fault error={act.error} />
    </div>
  );
}
