// What the viewer has chosen for all videos. It stays in this browser.

export interface Settings {
  speed: number;
  volume: number;
  muted: boolean;
  /** The language of the audio track. */
  audio: string;
  /** The language of the captions, empty for none. */
  captions: string;
  /** Whether to save data. If the viewer has not chosen, the browser's setting counts. */
  save: boolean;
  /** The speed of the line as last measured, in bits a second. */
  line: number;
  /** Until when AV1 is not tried, by Date.now(). */
  noAV1Until: number;
}

const key = 'streamgate:settings';

export function settings(): Partial<Settings> {
  try {
    const found: unknown = JSON.parse(localStorage.getItem(key) ?? '{}');
    return typeof found === 'object' && found ? found : {};
  } catch {
    return {}; // storage is blocked, or somebody else wrote it
  }
}

export function keep(change: Partial<Settings>): void {
  try {
    localStorage.setItem(key, JSON.stringify({ ...settings(), ...change }));
  } catch {
    // storage is full or blocked: the choice lasts as long as the page
  }
}

/** Forgets where the viewer stopped in each video, because somebody else may use this browser next. */
export function forgetVisits(): void {
  try {
    for (const name of Object.keys(localStorage)) if (name.startsWith('streamgate:seen:')) localStorage.removeItem(name);
  } catch {
    // without storage there is nothing to forget
  }
}

interface Connection {
  saveData?: boolean;
  effectiveType?: string;
}

const connection = (): Connection => (navigator as { connection?: Connection }).connection ?? {};

export const savesData = (): boolean => settings().save ?? connection().saveData === true;

/** Below this many bits a second, a video starts with its smallest rendition. */
const slow = 2_000_000;

/** Whether the line was slow when it was last used, or the browser says so. */
export function isSlow(): boolean {
  const { line } = settings();
  return line ? line < slow : /2g|3g/.test(connection().effectiveType ?? '');
}
