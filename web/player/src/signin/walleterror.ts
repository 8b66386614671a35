// Why a wallet did not do what the page asked for. Wallets reject with plain objects, and some hide
// the viewer's answer inside an internal error.

export type WalletErrorReason =
  | 'declined'
  | 'pending' // another request waits for an answer in the wallet
  | 'locked' // or no account is shared with this page
  | 'unsupported'
  | 'broken';

const byCode: Record<string, WalletErrorReason> = {
  4001: 'declined', // EIP-1193
  5000: 'declined', // WalletConnect
  ACTION_REJECTED: 'declined', // ethers
  [-32002]: 'pending', // EIP-1474
  4100: 'locked',
  4200: 'unsupported',
  [-32601]: 'unsupported',
};

interface Rejection {
  code?: number | string;
  message?: string;
  data?: { originalError?: Rejection; cause?: Rejection };
}

export class WalletError extends Error {
  readonly why: WalletErrorReason;

  constructor(rejection: unknown) {
    const r = (typeof rejection === 'object' && rejection ? rejection : { message: String(rejection ?? '') }) as Rejection;
    const inner = r.data?.originalError ?? r.data?.cause;
    super(inner?.message || r.message || '');
    this.why = byCode[String(inner?.code)] ?? byCode[String(r.code)] ?? (/\b(reject|denied|declin|cancel)/i.test(this.message) ? 'declined' : 'broken');
  }
}
