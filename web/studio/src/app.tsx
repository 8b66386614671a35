// The frame around all pages: who is signed in, and where they can go.
import type { ComponentChildren, JSX } from 'preact';
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { short } from '../../player/src/short';
import { onSignedOut, Problem } from './api';
import { EmptyState, Failed, Ring } from './bits';
import { SignInPage } from './signinpage';
import { words } from './errors';
import { t } from './lang';
import { Library } from './library';
import { Live } from './live';
import { People } from './people';
import { Regions } from './regions';
import { go, to, useRoute } from './route';
import { SeriesPage } from './series';
import { byLink, signOut, takeCode, whoami } from './signin';
import { Steps } from './steps';
import type { Me } from './types';
import { VideoPage } from './video';
import { allows, Who } from './who';

const code = takeCode();

/** The whole studio. */
export function App(): JSX.Element {
  const [me, setMe] = useState<Me | 'nobody' | undefined>();
  const [error, setError] = useState<unknown>();
  const [problem, setProblem] = useState<string>();
  const ask = useCallback(async () => {
    try {
      setMe(await whoami());
      setError(undefined);
    } catch (e) {
      if (e instanceof Problem && e.status === 401) setMe('nobody');
      else setError(e);
    }
  }, []);
  useEffect(() => {
    onSignedOut(() => setMe('nobody'));
    void (async () => {
      if (code.login) await byLink(code.login).catch((e) => setProblem(e instanceof Problem ? t('This link has been used or is too old. Ask for a new one.') : words(e)));
      await ask();
    })();
  }, [ask]);
  if (error) return <main id="main"><Failed error={error} again={() => void ask()} /></main>;
  if (!me) return <main id="main" aria-busy="true" />;
  if (me === 'nobody' || code.invitation) {
    const entered = (): void => {
      delete code.invitation;
      void ask();
    };
    return <SignInPage invitation={code.invitation} problem={problem} entered={entered} />;
  }
  return <Who.Provider value={me}><Inside me={me} /></Who.Provider>;
}

interface NavItem {
  name: string;
  page: string;
  scope: string;
}

function Inside({ me }: { me: Me }): JSX.Element {
  const route = useRoute();
  const [first = 'videos', id = '', part = ''] = route;
  const main = useRef<HTMLElement>(null);
  const before = useRef(route.join('/'));
  useEffect(() => {
    if (before.current === route.join('/')) return;
    before.current = route.join('/');
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true }); // so that a screen reader begins to read here
  }, [route]);
  const nav: NavItem[] = [
    { name: t('Videos'), page: 'videos', scope: 'videos:read' },
    { name: t('Live'), page: 'live', scope: 'sessions:read' },
    { name: t('Regions'), page: 'regions', scope: 'nodes:read' },
    { name: t('People'), page: 'people', scope: 'people:read' },
  ];
  const at = ['video', 'new', 'series'].includes(first) ? 'videos' : first;
  return (
    <>
      <button type="button" class="skip" onClick={() => main.current?.focus()}>{t('Skip to the page')}</button>
      <header class="top">
        <a class="brand" href={to('videos')}><Ring is="" class="mark" />StreamGate</a>
        <nav aria-label={t('Studio')}>
          {nav.filter((p) => allows(me, p.scope)).map((p) => <a key={p.page} href={to(p.page)} aria-current={p.page === at ? 'page' : undefined}>{p.name}</a>)}
        </nav>
        <details class="account">
          <summary>{me.name || (me.wallet ? short(me.wallet) : t('Operator'))}</summary>
          <button type="button" onClick={() => void signOut().then(() => location.reload())}>{t('Sign out')}</button>
        </details>
      </header>
      <main id="main" ref={main} tabIndex={-1}>{page(me, first, id, part)}</main>
    </>
  );
}

function page(me: Me, first: string, id: string, part: string): ComponentChildren {
  switch (first) {
    case 'videos':
      return <Library />;
    case 'new':
      return <Steps key={id} id={id} />;
    case 'video':
      return <VideoPage key={id} id={id} part={part} />;
    case 'series':
      return <SeriesPage key={id} id={id} part={part} />;
    case 'live':
      return <Live />;
    case 'regions':
      return <Regions />;
    case 'people':
      return <People me={me} />;
  }
  return <EmptyState sign="no" title={t('There is no such page')} buttons={<button type="button" class="main" onClick={() => go(to('videos'), true)}>{t('All videos')}</button>} />;
}
