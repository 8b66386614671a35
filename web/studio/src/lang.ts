// The words of the studio in the creator's language. lang/*.json has one file for each, as in the player.
import { Translator, type Translations } from '../../player/src/text/translator';
import english from './lang/en.json';

const translator = new Translator(english, import.meta.glob<Translations>(['./lang/*.json', '!./lang/en.json'], { import: 'default' }));

/** Loads the words of the creator's language. Without such a file, the studio speaks English. */
export async function translated(): Promise<void> {
  await translator.translated();
  document.documentElement.lang = translator.language;
}

/** The language that the studio speaks now. */
export const spoken = (): string => translator.language;

/** A sentence in the creator's language. `{name}` stands for a value; numbers are written as the language does. */
export const t = (sentence: string, values?: Record<string, string | number>): string => translator.say(sentence, values);
