// Recognizes a browser that is older than Safari 16.4, the oldest for which the pages are built.

export const outdatedText =
  'This browser is too old for this page. Update it or your device: on an iPhone or iPad, to iOS 16.4 or newer.';

export function isOutdated(): boolean {
  try {
    // biome-ignore lint/complexity/useRegexLiterals: an older Safari could not even parse this file.
    const hasLookbehind = new RegExp('(?<=a)b').test('ab');
    return !hasLookbehind || typeof AbortSignal.timeout !== 'function';
  } catch {
    return true;
  }
}
