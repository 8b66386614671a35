// The words of the player in the viewer's language. An English sentence is the key of its translations, which are in
// lang/*.json, one file for each language. docs/translating.md explains them.
import type german from './lang/de.json';
import english from './lang/en.json';
import { Translator, type Translations } from './text/translator';

/** A sentence that is translated. */
export type Sentence = keyof typeof german;

const translator = new Translator(english, import.meta.glob<Translations>(['./lang/*.json', '!./lang/en.json'], { import: 'default' }));

/** Loads the words of the viewer's language, once. Never fails. */
export const translated = (): Promise<void> => translator.translated();

/** The language that the player speaks now. */
export const spoken = (): string => translator.language;

/** The viewer's variant of that language, which decides between 18:00 and 6:00 PM, and between $ and US$. */
export const locale = (): string => navigator.languages.find((l) => l.split('-')[0] === spoken() && isWellFormed(l)) ?? spoken();

/** Intl refuses what some systems report, such as en-US@posix. */
const isWellFormed = (tag: string): boolean => /^[a-z]+(-[A-Za-z]{4})?(-[A-Za-z]{2}|-\d{3})?$/.test(tag);

/** A sentence in the viewer's language. `{name}` stands for a value; numbers are written as the language does. */
export const t = (sentence: Sentence, values?: Record<string, string | number>): string => translator.say(sentence, values);

/** A text that may be a translated sentence, such as the label of a button. Any other text stays as it is. */
export const say = (text: string): string => t(text as Sentence);

/** Makes an object whose sentences are in the viewer's language whenever they are read. */
export function speaking<const T extends Record<string, Sentence | ((...values: never[]) => string)>>(texts: T): { [K in keyof T]: T[K] extends string ? string : T[K] } {
  return new Proxy(texts, { get: (all, name: string) => (typeof all[name] === 'string' ? say(all[name]) : all[name]) }) as never;
}

/** Translates the text of a page's own elements, which are marked with data-t. */
export function translate(page: Document): void {
  if (spoken() === 'en') return;
  page.documentElement.lang = spoken();
  for (const e of page.querySelectorAll('[data-t]')) {
    const key = (e.textContent ?? '').trim();
    e.textContent = t(key as Sentence);
  }
}
