// Translates sentences for the player and the studio. docs/translating.md explains the files.

/** A translation, or one for each plural form of the value `n`. */
type Entry = string | Partial<Record<Intl.LDMLPluralRule, string>>;

/** The sentences of a language. An English sentence is the key of its translation. */
export type Translations = Partial<Record<string, Entry>>;

const loadWithin = 3_000; // ms; after that the page speaks English

/** The first of the reader's languages that is known. */
export function choose(wanted: readonly string[], known: readonly string[]): string {
  for (const w of wanted) {
    const short = w.toLowerCase().split('-')[0] ?? '';
    if (short === 'en' || known.includes(short)) return short;
  }
  return 'en';
}

export class Translator {
  /** The language that is spoken now. */
  language = 'en';
  private loading: Promise<void> | undefined;

  constructor(
    private words: Translations, // of English, which only needs plural forms
    /** Load the other languages, by paths such as ./lang/de.json. */
    private readonly files: Record<string, () => Promise<Translations>>,
  ) {}

  /** Loads the words of the reader's language, once. Never fails. */
  translated(): Promise<void> {
    this.loading ??= this.load(choose(navigator.languages, Object.keys(this.files).map((f) => f.slice(-7, -5))));
    return this.loading;
  }

  private async load(to: string): Promise<void> {
    const file = this.files[`./lang/${to}.json`];
    if (!file) return;
    try {
      const late = new Promise<never>((_, fail) => setTimeout(fail, loadWithin));
      this.words = await Promise.race([file(), late]);
      this.language = to;
    } catch {
      // the words stay English
    }
  }

  /** A sentence in the reader's language. `{name}` stands for a value; numbers are written as the language does. */
  say(sentence: string, values: Record<string, string | number> = {}): string {
    const entry = this.words[sentence] ?? sentence;
    const form = typeof entry === 'string' ? entry : (entry[new Intl.PluralRules(this.language).select(Number(values.n))] ?? entry.other ?? sentence);
    return form.replace(/\{(\w+)\}/g, (whole, name: string) => {
      const v = values[name];
      return typeof v === 'number' ? new Intl.NumberFormat(this.language).format(v) : (v ?? whole);
    });
  }
}
