// The frame around all pages: who is signed in, and where they can go.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { AccountMenu } from './signin/accountmenu';
import { Problem } from './api';
import { EmptyState, Failed, Ring } from './ui/bits';
import { SignInPage } from './signin/page';
import { words } from './errors';
import { t } from './lang';
import { lazy } from './ui/lazy';
import { Library } from './library/page';
import { Navigation, useFirstPage } from './navigation';
import { go, to, useRoute } from './route';
import { byLink, codeInAddress, forgetInvitation, takeCode } from './signin/login';
import { useSession } from './signin/session';
import { promptNextTime, takeAnswer, whyRefused } from './signin/sso';
import { SetupPrompt } from './setup/prompt';
import { FailureBanner } from './status/banner';
import { Steps } from './upload/steps';
import type { Me } from './types';
import { RefreshWho, Who } from './signin/who';

const finishSSO = takeAnswer();
const code = takeCode();
// A link that is pasted into an open tab changes only the hash.
addEventListener('hashchange', () => codeInAddress() && location.reload());

// The library and the first steps come with the frame. Each other page is a script of its own.
const Overview = lazy('overview', async () => (await import('./overview/page')).Overview);
const VideoPage = lazy('video', async () => (await import('./video/page')).VideoPage);
const Trash = lazy('trash', async () => (await import('./library/trash')).Trash);
const NewShow = lazy('show', async () => (await import('./live/create')).NewShow);
const SeriesPage = lazy('series', async () => (await import('./series/page')).SeriesPage);
const Courses = lazy('courses', async () => (await import('./course/list')).Courses);
const CoursePage = lazy('course', async () => (await import('./course/page')).CoursePage);
const PassList = lazy('passes', async () => (await import('./passes/list')).PassList);
const PassPage = lazy('pass', async () => (await import('./passes/page')).PassPage);
const Customers = lazy('customers', async () => (await import('./customers/list')).Customers);
const CustomerPage = lazy('customer', async () => (await import('./customers/page')).CustomerPage);
const SitePage = lazy('site', async () => (await import('./site/page')).SitePage);
const AnalyticsPage = lazy('analytics', async () => (await import('./analytics/page')).AnalyticsPage);
const ActivityPage = lazy('activity', async () => (await import('./activity/page')).ActivityPage);
const Regions = lazy('regions', async () => (await import('./regions/page')).Regions);
const StatusPage = lazy('status', async () => (await import('./status/page')).StatusPage);
const SetupPage = lazy('setup', async () => (await import('./setup/page')).SetupPage);
const People = lazy('people', async () => (await import('./people/page')).People);
const Passkeys = lazy('passkeys', async () => (await import('./people/passkeys')).Passkeys);

function forgetCode(): void {
  delete code.invitation;
  forgetInvitation();
}

/** The whole studio. */
export function App(): JSX.Element {
  const { me, ended, error, refresh: ask } = useSession();
  const [problem, setProblem] = useState<string>();
  const [refusal, setRefusal] = useState<string>(); // of single sign-on
  useEffect(() => {
    void (async () => {
      await finishSSO?.().then(forgetCode, (e) => {
        promptNextTime();
        setRefusal(whyRefused(e));
      });
      if (code.login) await byLink(code.login).catch((e) => setProblem(e instanceof Problem ? t('This link has been used or is too old. Ask for a new one.') : words(e)));
      await ask();
    })();
  }, [ask]);
  if (error) return <main id="main"><Failed error={error} again={() => void ask()} /></main>;
  if (!me) {
    return (
      <main class="signin" id="main" aria-busy="true">
        {finishSSO && <p role="status"><Ring is="turn" /> {t('Signing you in…')}</p>}
      </main>
    );
  }
  if (me === 'nobody' || code.invitation) {
    const entered = (): void => {
      forgetCode();
      setRefusal(undefined);
      void ask();
    };
    return <SignInPage invitation={code.invitation} problem={problem ?? refusal} entered={entered} />;
  }
  const kept = t('Your session has ended. Sign in again, and your unsaved changes will still be there.');
  return (
    <Who.Provider value={me}>
      {ended && <SignInPage problem={kept} keepsPage entered={() => void ask()} />}
      <RefreshWho.Provider value={ask}>
        <div hidden={ended}><Inside me={me} refusal={refusal} dismiss={() => setRefusal(undefined)} /></div>
      </RefreshWho.Provider>
    </Who.Provider>
  );
}

interface InsideProps {
  me: Me;
  /** Why linking an account, or confirming with it, has failed. */
  refusal: string | undefined;
  dismiss: () => void;
}

function Inside({ me, refusal, dismiss }: InsideProps): JSX.Element {
  const route = useRoute();
  const firstPage = useFirstPage(me, route.length === 0);
  const [first = firstPage, id = '', part = ''] = route;
  const main = useRef<HTMLElement>(null);
  const before = useRef(route.join('/'));
  useEffect(() => {
    if (before.current === route.join('/')) return;
    before.current = route.join('/');
    dismiss();
    scrollTo(0, 0);
    main.current?.focus({ preventScroll: true }); // so that a screen reader begins to read here
  }, [route, dismiss]);
  return (
    <>
      <button type="button" class="skip" onClick={() => main.current?.focus()}>{t('Skip to the page')}</button>
      <header class="top">
        <a class="brand" href={to()}><Ring is="" class="mark" />StreamGate</a>
        <Navigation me={me} page={first} />
        <AccountMenu me={me} />
      </header>
      {first !== 'status' && <FailureBanner />}
      <main id="main" ref={main} tabIndex={-1}>
        {refusal && <p class="notice bad lower" role="alert">{refusal}</p>}
        {page(me, first, id, part)}
      </main>
    </>
  );
}

function page(me: Me, first: string, id: string, part: string): ComponentChildren {
  switch (first) {
    case '':
      return null;
    case 'overview':
      return <Overview />;
    case 'videos':
      return <><SetupPrompt /><Library /></>;
    case 'trash':
      return <Trash />;
    case 'new':
      return <Steps key={id} id={id} />;
    case 'video':
      return <VideoPage key={id} id={id} part={part} />;
    case 'show':
      return <NewShow key={id} after={id} />;
    case 'series':
      return <SeriesPage key={id} id={id} part={part} />;
    case 'courses':
      return <Courses />;
    case 'course':
      return <CoursePage id={id} part={part} />;
    case 'passes':
      return <PassList />;
    case 'pass':
      return <PassPage key={id} id={id} part={part} />;
    case 'customers':
      return <Customers key={`${id} ${part}`} pass={id} state={part} />;
    case 'customer':
      return <CustomerPage key={id} id={id} />;
    case 'site':
      return <SitePage />;
    case 'analytics':
      return <AnalyticsPage key={id} id={id} />;
    case 'activity':
    case 'live': // for bookmarks
      return <ActivityPage />;
    case 'regions':
      return <Regions />;
    case 'status':
      return <StatusPage />;
    case 'setup':
      return <SetupPage />;
    case 'people':
      return <People me={me} />;
    case 'passkeys':
      return <Passkeys me={me} />;
  }
  return <EmptyState sign="no" title={t('There is no such page')} buttons={<button type="button" class="main" onClick={() => go(to('videos'), true)}>{t('All videos')}</button>} />;
}
