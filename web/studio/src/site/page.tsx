// The brand on the pages that customers see. Each field saves itself.
import '../css/site.css';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { showLogo } from '../../../player/src/ui/logo';
import { call } from '../api';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { type Draft, field, useAutosave } from '../saving/autosave';
import { useChanges } from '../saving/changes';
import { ErrorToast, NotSaved } from '../saving/failures';
import { useMay } from '../signin/who';
import { Copy, Failed, Skeleton } from '../ui/bits';
import { Choose } from '../ui/files';
import { useLoad } from '../use';
import { EmailPreview, type Sample } from './emails';
import { fitLogo } from './logo';

type Site = Schemas['Site'];
type LegalPage = 'terms' | 'privacy' | 'legal_notice';
type EmailText = 'purchase_email_text' | 'link_email_text';
type Text = 'name' | 'about' | 'accent' | 'contact' | EmailText | `${LegalPage}_url` | `${LegalPage}_text`;

const usualAccent = '#f2b84b';

export function SitePage(): JSX.Element {
  const site = useLoad<Site>('/v1/site');
  if (!site.data) return site.error ? <Failed error={site.error} again={site.reload} /> : <Skeleton />;
  return <Brand site={site.data} changed={site.set} />;
}

function Brand({ site, changed }: { site: Site; changed: (site: Site) => Site }): JSX.Element {
  const changes = useChanges();
  const may = useMay('videos:write');
  const save = (what: Partial<Site>, seen: object | undefined): Promise<Site> =>
    changes.store(() => call<Site>('PATCH', '/v1/site', what, { seen }).then(changed));
  const useText = (name: Text): Draft<string> =>
    useAutosave(site, site[name] ?? '', (text, seen) => save({ [name]: text }, seen));
  const name = useText('name');
  const about = useText('about');
  const accent = useText('accent');
  const contact = useText('contact');
  const useLegal = (page: LegalPage): Legal => ({ link: useText(`${page}_url`), text: useText(`${page}_text`) });
  const terms = useLegal('terms');
  const privacy = useLegal('privacy');
  const legalNotice = useLegal('legal_notice');
  const purchaseText = useText('purchase_email_text');
  const linkText = useText('link_email_text');
  const sharp = useAutosave(site, site.sharp_thumbnails ?? false, (sharp_thumbnails, seen) =>
    save({ sharp_thumbnails }, seen),
  );
  const setLogo = (file?: File): void =>
    void changes.act(async () => {
      await call(file ? 'PUT' : 'DELETE', '/v1/site/logo', file && (await fitLogo(file)), { seen: site });
      changed(await call<Site>('GET', '/v1/site'));
    });
  const picked = /^#[\da-f]{6}$/i.test(accent.value) ? accent.value : (site.accent ?? usualAccent);
  return (
    <>
      <div class="head">
        <div>
          <h1>{t('Your site')}</h1>
          <p>{t('Customers see this on every page, a few seconds after you change it.')}</p>
        </div>
        <p class="note" role="status">
          {changes.status}
        </p>
      </div>
      <ErrorToast error={changes.error} />
      <fieldset class="two" disabled={!may}>
        <div class="stack">
          <Field id="name" label={t('Name')} draft={name}>
            <input id="name" dir="auto" {...field(name)} />
          </Field>
          <Field id="about" label={t('A few words')} draft={about} note={t('For the home page and link previews.')}>
            <textarea id="about" dir="auto" rows={3} {...field(about)} />
          </Field>
          <Field id="accent" label={t('Colour')} draft={accent} note={t('For buttons. Text on them stays readable.')}>
            <div class="colour">
              <input type="color" aria-label={t('Pick a colour')} {...field(accent)} value={picked} />
              <input id="accent" placeholder={usualAccent} spellcheck={false} {...field(accent)} />
            </div>
          </Field>
          <Field id="contact" label={t('Contact')} draft={contact} note={t('An email address or a web page.')}>
            <input id="contact" inputMode="email" spellcheck={false} {...field(contact)} />
          </Field>
          <LegalField id="terms" label={t('Terms')} {...terms} />
          <LegalField id="privacy" label={t('Privacy policy')} {...privacy} />
          <LegalField id="legal-notice" label={t('Legal notice')} {...legalNotice} />
          <SharpThumbnails draft={sharp} />
        </div>
        <aside class="stack">
          <section class="panel" aria-busy={changes.busy}>
            <h2>{t('Logo')}</h2>
            {site.logo_url && (
              <div key={site.logo_url} class="logos up1">
                <Preview url={site.logo_url} alt={t('The logo on a light page')} />
                <Preview url={site.logo_url} alt={t('The logo on a dark page')} />
              </div>
            )}
            <p class="note up1">
              {t('Pages are light or dark, as each customer prefers. A logo that would vanish gets a plate.')}
            </p>
            <p class="buttons up2">
              <Choose accept="image/*" chosen={([file]) => file && setLogo(file)}>
                {t('Choose a logo')}
              </Choose>
              {site.logo_url && (
                <button type="button" class="plain" onClick={() => setLogo()}>
                  {t('Remove')}
                </button>
              )}
            </p>
          </section>
          {site.home_url && (
            <section class="panel">
              <h2>{t('Home page')}</h2>
              <div class="up1">
                <Copy text={site.home_url} of={t('Link to the home page')} />
              </div>
              <p class="buttons up2">
                <a class="button" href={site.home_url} target="_blank" rel="noopener">
                  {t('Open the page')}
                </a>
              </p>
            </section>
          )}
        </aside>
      </fieldset>
      <Emails purchase={purchaseText} link={linkText} updatedAt={site.updated_at} />
    </>
  );
}

interface EmailsProps {
  purchase: Draft<string>;
  link: Draft<string>;
  updatedAt: string | undefined;
}

function Emails({ purchase, link, updatedAt }: EmailsProps): JSX.Element {
  const may = useMay('videos:write');
  const [sample, setSample] = useState<Sample>('purchase');
  return (
    <section class="emails" aria-labelledby="emails-title">
      <div class="stack">
        <div>
          <h2 id="emails-title">{t('Your words in emails')}</h2>
          <p class="note up1">
            {t('Up to 1,000 characters of plain text follow the greeting. They are not translated.')}
          </p>
        </div>
        <div onFocusIn={() => sample === 'link' && setSample('purchase')}>
          <Field
            id="purchase-text"
            label={t('After a purchase')}
            draft={purchase}
            note={t('For the email that confirms a payment by card, or a new membership.')}
          >
            <textarea id="purchase-text" dir="auto" rows={5} disabled={!may} {...field(purchase)} />
          </Field>
        </div>
        <div onFocusIn={() => setSample('link')}>
          <Field
            id="link-text"
            label={t('With a link that you send')}
            draft={link}
            note={t('For one person or a list. If you bring earlier customers along, explain the move here.')}
          >
            <textarea id="link-text" dir="auto" rows={5} disabled={!may} {...field(link)} />
          </Field>
        </div>
      </div>
      <EmailPreview sample={sample} choose={setSample} updatedAt={updatedAt} />
    </section>
  );
}

interface FieldProps {
  id: string;
  label: string;
  note?: string;
  draft: Draft<string>;
  children: ComponentChildren;
}

function Field({ id, label, note, draft, children }: FieldProps): JSX.Element {
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children}
      {note && <p class="note">{note}</p>}
      <NotSaved draft={draft} />
    </div>
  );
}

/** A page of the footer: a link, or a text that the site shows itself. */
interface Legal {
  link: Draft<string>;
  text: Draft<string>;
}

function LegalField({ id, label, link, text }: Legal & { id: string; label: string }): JSX.Element {
  const [startsOpen] = useState(text.value !== '');
  const about = link.value
    ? t('Customers see the link above instead, until you remove it.')
    : t('Plain text. A line that begins with # is a heading.');
  return (
    <div>
      <Field id={id} label={label} draft={link} note={t('The address of a page, for the footer.')}>
        <input id={id} inputMode="url" spellcheck={false} {...field(link)} />
      </Field>
      <details open={startsOpen}>
        <summary>{t('Or enter the text')}</summary>
        <Field id={`${id}-text`} label={t('Text for “{page}”', { page: label })} draft={text} note={about}>
          <textarea id={`${id}-text`} dir="auto" rows={8} {...field(text)} />
        </Field>
      </details>
    </div>
  );
}

function SharpThumbnails({ draft }: { draft: Draft<boolean> }): JSX.Element {
  const save = (isOn: boolean): void => {
    draft.set(isOn);
    draft.onBlur(); // a click needs no pause for more typing
  };
  return (
    <div>
      <label class="choice">
        <input type="checkbox" checked={draft.value} onChange={(e) => save(e.currentTarget.checked)} />
        <span>
          <b>{t('Show sharp thumbnails to everybody')}</b>
          <br />
          <span class="note">
            {t('Anybody can then see and keep one frame of each locked video, also in link previews.')}{' '}
            {t('Otherwise it is blurred for those who cannot watch. Thumbnails that you chose are always sharp.')}
          </span>
        </span>
      </label>
      <NotSaved draft={draft} />
    </div>
  );
}

/** The logo as customers' pages show it. */
function Preview({ url, alt }: { url: string; alt: string }): JSX.Element {
  const image = useRef<HTMLImageElement>(null);
  useEffect(() => {
    if (image.current) void showLogo(image.current);
  }, []);
  return (
    <div>
      <img ref={image} src={url} alt={alt} />
    </div>
  );
}
