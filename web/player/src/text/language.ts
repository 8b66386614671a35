// The languages of audio tracks and captions.

/** The language of a code such as ger, deu, de or de-AT: de. Empty if it is unknown. */
export function languageOf(code = ''): string {
  try {
    const { language = 'und' } = new Intl.Locale(code);
    return { und: '', nb: 'no' }[language] ?? language; // browsers say Bokmål where files say Norwegian
  } catch {
    return '';
  }
}

/** The index of the first track in the language that the viewer chose, or else in one of the browser's; -1 for none. */
export function inViewersLanguage(codes: (string | undefined)[], chosen = ''): number {
  const languages = codes.map(languageOf);
  const wanted = [chosen, ...navigator.languages].map(languageOf).find((l) => l && languages.includes(l));
  return wanted ? languages.indexOf(wanted) : -1;
}
