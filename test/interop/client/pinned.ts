// This switch covers the values of 0.4, so it compiles only with the pin.
import type { Item } from '@streamgate/client';
import type {} from '@streamgate/client/pin/0.4';

export function isBought(source: NonNullable<Item<'listPassHolders'>['source']>): boolean {
  switch (source) {
    case 'link':
    case 'sale':
      return true;
    case 'gift':
      return false;
  }
}
