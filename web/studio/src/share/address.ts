// Reads a site's address as people type it.
import { parseURL } from '../../../player/src/browser/standins';
import { t } from '../lang';

export interface Typed {
  /** The origins to allow: the one that was typed, and its twin with or without www. */
  sites: string[];
  /** Whether http was typed, which became https. */
  secured: boolean;
}

const isLocal = (host: string): boolean => host === 'localhost' || host.endsWith('.localhost') || host === '127.0.0.1';

/** A name such as example.org or example.co.uk, which usually also answers with www. */
const registered = /^[^.]+\.((ac|co|com|edu|gov|ne|net|or|org)\.(?=[a-z]{2}$))?[^.]+$/;

/** The sites that one or more addresses stand for. Throws an error that says what is wrong with one. */
export function readAddresses(typed: string): Typed {
  const all = split(typed).map(readAddress);
  return { sites: [...new Set(all.flatMap((a) => a.sites))], secured: all.some((a) => a.secured) };
}

/** Splits a list at spaces, commas and semicolons, except for those in the path of a page. */
function split(list: string): string[] {
  const [first = '', ...rest] = list.trim().split(/([\s,;]+)/);
  const addresses = [first];
  for (let i = 0; i < rest.length; i += 2) {
    const [gap = '', word = ''] = [rest[i], rest[i + 1]];
    const inPath =
      /\.[^/]*\/.*[^/]$/.test(addresses.at(-1) ?? '') && gap.length === 1 && !/^(https?:|www\.)/i.test(word);
    if (word && !inPath) addresses.push(word);
  }
  return addresses;
}

function readAddress(typed: string): Typed {
  const text = typed
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/^[\s<("'“„]+|[\s>)"'”“.,;]+$/g, '');
  const [, scheme = '', rest = ''] = /^(?:(https?)(?::\/*|\/\/)|\/\/)?(.*)$/is.exec(text) ?? [];
  const [authority = ''] = rest.split(/[/?#]/);
  if (authority.includes('*')) throw new Error(t('Wildcards do not work. Add each site by its own address.'));
  const url = /@|:$/.test(authority) ? undefined : parseURL(`https://${authority}`);
  const host = url?.hostname ?? '';
  if (
    !url ||
    !/^[a-z\d-]{1,63}(\.[a-z\d-]{1,63})*$/.test(host) ||
    !(host.includes('.') || isLocal(host)) ||
    (/^[\d.]+$/.test(host) && !authority.startsWith(host))
  ) {
    throw new Error(t('“{text}” is not the address of a site. Type one such as example.org.', { text }));
  }
  const wanted = scheme.toLowerCase();
  const protocol = isLocal(host) && wanted !== 'https' ? 'http' : 'https';
  const secured = wanted === 'http' && protocol === 'https';
  const port = /:\d+$/.exec(authority)?.[0] ?? '';
  const origin = (name: string): string =>
    new URL(`${protocol}://${name}${secured && port === ':80' ? '' : port}`).origin;
  const twin = /^www\..+\./.test(host)
    ? [host.slice(4)]
    : registered.test(host) && !host.startsWith('www.')
      ? [`www.${host}`]
      : [];
  return { sites: [host, ...twin].map(origin), secured };
}

/** A site as people write it. */
export const siteName = (site: string): string => site.replace(/^https:\/\//, '');
