// The page for the rule of a video. If its series has a rule, that is the one to change.
import type { JSX } from 'preact';
import { call } from '../api';
import { GatePage } from '../gate/page';
import { go, to } from '../route';
import { WholeSeries } from '../series/whole';
import type { Gate, Series, Video } from '../types';
import { Failed, Skeleton } from '../ui/bits';
import { useLoad } from '../use';
import { change, setGate } from './actions';
import { NextGateNotice } from './replace';

export function VideoGatePage({ video: v, reload }: { video: Video; reload: () => Promise<unknown> }): JSX.Element {
  const series = useLoad<Series>(v.series ? `/v1/series/${v.series}` : null);
  const s = series.data;
  if (v.series && !s) return series.error ? <Failed error={series.error} again={series.reload} /> : <Skeleton />;
  if (!s?.gate) {
    const store = (gate: Gate, seen: object): Promise<unknown> => setGate(v.id, gate, seen).then(reload);
    return (
      <GatePage
        of={v.title}
        back={to('video', v.id)}
        record={v}
        gate={v.next_gate?.gate ?? v.gate}
        warning={<NextGateNotice video={v} />}
        store={store}
      />
    );
  }
  const storeForAll = async (gate: Gate, seen: object): Promise<void> => {
    series.set(await call<Series>('PATCH', `/v1/series/${s.id}`, { gate }, { seen }));
    await reload();
  };
  const makeFree = async (): Promise<void> => {
    await change(v.id, { free: true }, v);
    await reload();
    go(to('video', v.id));
  };
  return (
    <GatePage
      of={s.title}
      back={to('series', s.id)}
      record={s}
      gate={s.gate}
      warning={<WholeSeries series={s} />}
      store={storeForAll}
      makeFree={makeFree}
    />
  );
}
