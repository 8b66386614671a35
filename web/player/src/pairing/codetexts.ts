// The words for opening a video with the wallet on another device.
import { say, speaking, spoken, t } from '../lang';

/** What a screen without a wallet says while it waits for a phone. */
export const codeTexts = /* @__PURE__ */ speaking({
  open: 'On your phone, open',
  openThere: 'On the device that has your pass, open',
  type: 'and type',
  scan: 'or scan this',
  code: (code: string) => t('The code is {code}', { code: [...code].join(' ') }),
  next: 'Then this starts here:',
  renew: (minutes: number) => t('A new code in {n} minutes', { n: Math.max(1, minutes) }),
  typed: (phone: string) => t('The code was typed on {phone}', { phone }),
  confirm: 'Confirm there that this screen may play the video. If that was not you, ask for a new code.',
  declined: 'The phone declined',
  nothing: 'Nothing was opened.',
  again: 'New code',
  back: 'Sign in another way',
});

/** Names of televisions, phones and computers, by what their User-Agent contains. The first one that fits counts. */
const devices: [RegExp, string][] = [
  [/Tizen.*TV|SMART-TV.*SamsungBrowser|Maple/i, 'a Samsung television'],
  [/Web0S|webOS\.TV|NetCast/i, 'an LG television'],
  [/BRAVIA/i, 'a Sony television'],
  [/\bAFT[A-Z]/, 'a Fire TV'],
  [/CrKey/, 'a Chromecast'],
  [/AppleTV|Apple TV/, 'an Apple TV'],
  [/Roku/, 'a Roku'],
  [/PlayStation/, 'a PlayStation'],
  [/Xbox/, 'an Xbox'],
  [/SMART-?TV|SmartTV|HbbTV|GoogleTV|Android TV|\bTV\b/i, 'a television'],
  [/iPhone/, 'an iPhone'],
  [/iPad/, 'an iPad'],
  [/Android.*Mobile/, 'an Android phone'],
  [/Android/, 'an Android tablet'],
  [/CrOS/, 'a Chromebook'],
  [/Windows/, 'a Windows computer'],
  [/Macintosh/, 'a Mac'],
  [/Linux/, 'a Linux computer'],
];

/** Describes a device to a person who sees another one, such as "a Samsung television in Germany". */
export function deviceText(agent: string, country?: string): string {
  const device = say(devices.find(([pattern]) => pattern.test(agent))?.[1] ?? 'a device');
  return country ? t('{device} in {country}', { device, country: new Intl.DisplayNames([spoken()], { type: 'region' }).of(country) ?? country }) : device;
}
