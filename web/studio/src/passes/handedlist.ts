// A list that the creator has put into the form for wallets, on its way to the page for claim links.

let handed: string | File | undefined;

export function handList(list: string | File): void {
  handed = list;
}

/** Returns the list once. */
export function takeHandedList(): string | File | undefined {
  const list = handed;
  handed = undefined;
  return list;
}
