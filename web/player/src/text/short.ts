/** The ends of an address, by which people recognize it. */
export function short(address: string): string {
  return `${address.slice(0, 6)}…${address.slice(-4)}`;
}

/** A text with short addresses. */
export const withShort = (text: string): string => text.replace(/0x[0-9a-fA-F]{40}/g, short);
