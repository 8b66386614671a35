// The description and the chapters, as the watch page shows them below the picture.
import type { JSX } from 'preact';
import { clock } from '../../../player/src/text/clock';
import { outward, piecesOf } from '../../../player/src/text/description';
import { t } from '../lang';
import { duration, type Video } from '../types';

export function AsViewersRead({
  video: v,
  seek,
}: {
  video: Video;
  seek: (seconds: number) => void;
}): JSX.Element | null {
  if (!v.description && !v.chapters?.length) return null;
  return (
    <details class="as-read" open>
      <summary>{t('What viewers read below the video')}</summary>
      {v.description && (
        <p dir="auto">
          {piecesOf(v.description, duration(v)).map(({ text, href, seconds }, i) =>
            href ? (
              <a key={i} href={href} {...outward}>
                {text}
              </a>
            ) : seconds === undefined ? (
              text
            ) : (
              <button key={i} type="button" class="plain" onClick={() => seek(seconds)}>
                {text}
              </button>
            ),
          )}
        </p>
      )}
      <ol>
        {v.chapters
          ?.filter((c) => c.start < duration(v))
          .map((c) => (
            <li key={c.start}>
              <button type="button" onClick={() => seek(c.start)}>
                <span>{clock(c.start)}</span> <bdi>{c.title}</bdi>
              </button>
            </li>
          ))}
      </ol>
    </details>
  );
}
