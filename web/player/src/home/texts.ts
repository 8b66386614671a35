// The words of the home page.
import { spoken, t } from '../lang';
import { together } from '../text/words';

const day = (iso: string): string => new Intl.DateTimeFormat(spoken(), { day: 'numeric', month: 'long', ...(new Date(iso).getFullYear() !== new Date().getFullYear() && { year: 'numeric' }) }).format(new Date(iso));

const noPass = () => ({
  title: t('This account has no pass here'),
  text: t('If you have a claim link, open it. Otherwise, ask whoever gives out the passes.'),
});

/** The words of the home page. */
export const home = {
  get loading() {
    return { title: t('Looking for videos'), text: '' };
  },
  get looking() {
    return { title: t('Looking at your passes'), text: t('This usually takes less than a second.') };
  },
  empty: () => ({ title: t('No videos are listed here'), text: t('If somebody sent you the link of a video, open that link.') }),
  get unreachable() {
    return { title: t('The videos cannot be listed right now'), text: t('The page tries again every few seconds. Links of single videos may still work.') };
  },
  signedOut: (all: number, closed: number) => ({
    title: t('{n} videos', { n: all }),
    text: closed > 0 ? t('Sign in to see which of them you can watch. That costs nothing.') : t('They are open to everybody.'),
  }),
  opens: (open: number, all: number, passes: string[], passkey = false) => {
    if (open === 0 && passkey) return noPass();
    if (open === 0) return { title: t('Your wallet opens nothing here yet'), text: t('Below each video is what it takes. If your pass is in another wallet, sign in with that one.') };
    const some = passes.slice(0, 3).join(', ');
    const names = passes.length > 3 ? t('{names} and others', { names: some }) : some;
    const text = together(
      open === all ? t('That is everything here.') : t('Of {all} here.', { all }),
      names && t('You have access through {names}.', { names }),
    );
    return { title: passkey ? t('Your videos') : t('Your wallet opens {n} videos', { n: open }), text };
  },
  customers: () => ({ title: t('Your videos'), text: t('Sign in to see the videos that your passes open.') }),
  noPass,
  library(videos: number, hasValidPass: boolean) {
    if (videos > 0) return { title: t('Your videos'), text: '' };
    return { title: t('Your passes'), text: hasValidPass ? t('They open no video here yet.') : '' };
  },
  get signInForMore() {
    return t('Sign in to see the videos that your passes open.');
  },
  get tooMany() {
    return t('There are more than this page can show.');
  },
  stale: () => ({ title: t('Your passes cannot be read right now'), text: t('The server does not hear from the blockchain. The page tries again every few seconds.') }),
  get openToYou() {
    return t('Open to you');
  },
  get openToAll() {
    return t('Open to everybody');
  },
  get withPass() {
    return t('For holders of a pass');
  },
  get forCustomers() {
    return t('For customers');
  },
  get free() {
    return t('Free');
  },
  get more() {
    return t('More videos');
  },
  get withOtherPass() {
    return t('With another pass');
  },
  get unknown() {
    return t('Being checked');
  },
  get seen() {
    return t('Watched');
  },
  get goOn() {
    return t('Continue watching');
  },
  get signIn() {
    return t('Sign in');
  },
  get otherAccount() {
    return t('Try another account');
  },
  get cancel() {
    return t('Cancel');
  },
  get partial() {
    return t('Some may be missing right now, because a server does not answer.');
  },
  until: (site: string, iso: string) => t('{site}, until {day}', { site, day: day(iso) }),
  get endLink() {
    return t('End the link');
  },
  get allEpisodes() {
    return t('All episodes');
  },
  since: (iso: string) => (new Date(iso).toDateString() === new Date().toDateString() ? t('New today') : t('Since {day}', { day: day(iso) })),
  stopped: (at: string, left: number) => together(t('You stopped at {at}.', { at }), left < 1 ? t('Less than a minute is left.') : t('{n} minutes are left.', { n: left < 2 ? 1 : Math.round(left) })),
};
