// Stops selling a course, or deletes it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { ConfirmLoss, useLoss } from '../customers/loss';
import { t } from '../lang';
import { go, to } from '../route';
import { Fault } from '../ui/bits';
import { useAct } from '../use';
import { remove } from '../video/actions';
import type { Editor } from './editor';
import { ownPlans, readMarket } from './plans';
import { endSales } from './selling';

type Way = 'stop' | 'ungroup' | 'delete';

export function Ending({ series, lessons, market, choices, clear }: Editor): JSX.Element {
  const own = ownPlans(series, market);
  const [way, setWay] = useState<Way>(own.length > 0 ? 'stop' : 'ungroup');
  const [isAsking, setAsking] = useState(false);
  const deletion = { action: 'delete' as const, series: series.id };
  const customers = useLoss(deletion)?.customers ?? 0;
  const act = useAct();

  const end = async (): Promise<void> => {
    await endSales(ownPlans(series, await readMarket(series.id)).flatMap((plan) => plan.sales));
    if (way === 'delete') for (const lesson of lessons) await remove(lesson.id);
    if (way !== 'stop') await call('DELETE', `/v1/series/${series.id}`);

    clear();
    go(way === 'stop' ? to('course', series.id) : to('courses'), true);
  };

  const ways: [Way, string, string][] = [
    ['stop', t('Stop selling it'), t('Its prices and bundles end. Buyers and members go on watching.')],
    [
      'ungroup',
      t('Delete the course, and keep its videos'),
      t('Its prices, its bundles and its link end. The videos and their rules stay.'),
    ],
    [
      'delete',
      t('Delete the course and its videos'),
      t('Its prices and bundles end. Buyers and members lose the videos, without a refund.'),
    ],
  ];
  const hasSharedPlans = choices.some((c) => c.isOffered && !own.some((plan) => plan.key === c.key));
  const question =
    way === 'delete'
      ? t('Move {n} videos to the trash? Their links stop working. You can restore them for 30 days.', {
          n: lessons.length,
        })
      : t('Delete the course? Its link stops working.');

  return (
    <div class="course-single">
      <div>
        <h1>{customers > 0 ? t('People have paid for this course') : t('Stop selling or delete')}</h1>
        <p class="soft up1" dir="auto">
          {customers > 0
            ? t('{n} people have paid for “{title}”.', { n: customers, title: series.title })
            : series.title}
        </p>
      </div>
      <fieldset class="panel" disabled={act.busy || isAsking}>
        <legend class="unseen">{t('What to do')}</legend>
        {ways
          .filter(([name]) => name !== 'stop' || own.length > 0)
          .map(([name, label, note]) => (
            <label class="choice" key={name}>
              <input type="radio" name="end" checked={name === way} onChange={() => setWay(name)} />
              <span>
                <b>{label}</b>
                <small class="note">{note}</small>
              </span>
            </label>
          ))}
      </fieldset>
      {hasSharedPlans && (
        <p class="note">{t('A membership with other courses stays on sale, and so do prices set under Passes.')}</p>
      )}
      {isAsking ? (
        <ConfirmLoss
          question={question}
          change={way === 'delete' ? deletion : undefined}
          yes={t('Delete')}
          does={() => void act.run(end)}
          close={() => setAsking(false)}
        />
      ) : (
        <p class="buttons">
          <button
            type="button"
            class="main"
            disabled={act.busy}
            onClick={() => (way === 'stop' ? void act.run(end) : setAsking(true))}
          >
            {t('Continue')}
          </button>
          <a class="button" href={to('course', series.id)}>
            {t('Cancel')}
          </a>
        </p>
      )}
      <Fault error={act.error} />
    </div>
  );
}
