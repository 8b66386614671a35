// The bar of pages, and the page on which the studio opens.
import type { JSX } from 'preact';
import { t } from './lang';
import type { Schemas } from './passes/pass';
import { to } from './route';
import { allows, isOwner } from './signin/who';
import type { Me } from './types';
import { Menu } from './ui/menu';
import { useLoad } from './use';

interface Item {
  name: string;
  page: string;
  scope: string;
  /** `wide` is in the bar, but under More on a phone. */
  place: 'bar' | 'wide' | 'more';
  ownersOnly?: boolean;
}

const items = (): Item[] => [
  { name: t('Overview'), page: 'overview', scope: 'sessions:read', place: 'bar' },
  { name: t('Courses'), page: 'courses', scope: 'videos:read', place: 'bar' },
  { name: t('Videos'), page: 'videos', scope: 'videos:read', place: 'bar' },
  { name: t('Customers'), page: 'customers', scope: 'sessions:read', place: 'bar' },
  { name: t('Analytics'), page: 'analytics', scope: 'sessions:read', place: 'wide' },
  { name: t('Site'), page: 'site', scope: 'videos:read', place: 'wide' },
  { name: t('Passes'), page: 'passes', scope: 'videos:read', place: 'more' },
  { name: t('Activity'), page: 'activity', scope: 'sessions:read', place: 'more' },
  { name: t('Regions'), page: 'regions', scope: 'nodes:read', place: 'more' },
  { name: t('People'), page: 'people', scope: 'people:read', place: 'more' },
  { name: t('Trash'), page: 'trash', scope: 'videos:write', place: 'more' },
  { name: t('Status'), page: 'status', scope: 'videos:read', place: 'more' },
  { name: t('Setup'), page: 'setup', scope: 'videos:read', place: 'more', ownersOnly: true },
];

/** The items under which the other pages belong. */
const parents: Record<string, string> = {
  course: 'courses',
  video: 'videos',
  new: 'videos',
  series: 'videos',
  live: 'activity',
  pass: 'passes',
  customer: 'customers',
};

export function Navigation({ me, page }: { me: Me; page: string }): JSX.Element {
  const current = parents[page] ?? page;
  const allowed = items().filter((item) => allows(me, item.scope) && (!item.ownersOnly || isOwner(me)));
  const link = (item: Item): JSX.Element => (
    <a
      key={item.page}
      href={to(item.page)}
      data-place={item.place}
      aria-current={item.page === current ? 'page' : undefined}
    >
      {item.name}
    </a>
  );

  return (
    <nav aria-label={t('Studio')}>
      {allowed.filter((item) => item.place !== 'more').map(link)}
      <Menu class="more-pages" label={t('More')}>
        {allowed.filter((item) => item.place !== 'bar').map(link)}
      </Menu>
    </nav>
  );
}

/** The page for an address that names none; empty until that is known. It asks only if `isNeeded`. */
export function useFirstPage(me: Me, isNeeded: boolean): string {
  const seesEarnings = allows(me, 'sessions:read');
  const cards = useLoad<Schemas['Cards']>(isNeeded && seesEarnings ? '/v1/cards' : null);

  if (!seesEarnings || cards.error) return 'videos';
  if (!cards.data) return '';
  return cards.data.sells ? 'overview' : 'videos';
}
