// The symbols of the passes that the studio makes for selling. A symbol says what a pass is for, so the page finds a
// pass again after a failure or a new title, without a record of its own.

/** Nine letters and digits that follow from a text (FNV-1a). A symbol has at most eleven. */
function digest(text: string): string {
  let sum = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) sum = BigInt.asUintN(64, (sum ^ BigInt(byte)) * 0x100000001b3n);
  return sum.toString(36).padStart(9, '0').slice(-9).toUpperCase();
}

// The symbols that the origin derives from names have no digits, so they never equal one of these.
export const membershipSymbol = 'M0MEMBERS';
export const courseSymbol = (series: string): string => `C0${digest(series)}`;
export const videoSymbol = (video: string): string => `V0${digest(video)}`;
export const bundleSymbol = (one: string, other: string): string => `B0${digest([one, other].sort().join())}`;

export const isForSale = (symbol = ''): boolean => symbol === membershipSymbol || /^[BCV]0[0-9A-Z]{9}$/.test(symbol);
