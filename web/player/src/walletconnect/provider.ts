// WalletConnect as a wallet of the page (EIP-1193). A connection lasts until the viewer has signed in; on the
// watch page until the video plays, because a refused viewer may get a pass with the same wallet.
import { t, translated } from '../lang';
import { isPhone } from '../signin/walletapps';
import { type Connection, Expired, invite, type Settings, Unreachable } from './connection';
import { Dialog } from './dialog';

export interface Request {
  method: string;
  params?: unknown[];
}

/** States of the watch page in which it needs no wallet. */
const settled = ['active', 'full', 'revoked'];
const polite = 1_000; // ms: an app may still be busy with its answer, and report an error if the connection is gone
/** Codes to show, of five minutes each, before the viewer has to ask again. */
const most = 12;
/** What the viewer answers in the app. */
const questions = ['personal_sign', 'eth_signTypedData_v4', 'eth_sendTransaction'];

export class Provider {
  private connection: Connection | undefined;
  private asking = 0; // questions without an answer
  private readonly watches = location.pathname.startsWith('/watch/');

  constructor(private readonly settings: Settings) {
    document.addEventListener('streamgate:state', (e) => {
      const { state } = (e as CustomEvent<{ state: string }>).detail;
      if (settled.includes(state)) this.endSoon();
      if (state === 'signed-out') void this.end();
    });
    window.addEventListener('pagehide', () => void this.end());
  }

  async request({ method, params = [] }: Request): Promise<unknown> {
    switch (method) {
      case 'wallet_requestPermissions': // the viewer wants another account, which may be in another app
        await this.end();
        return [];
      case 'eth_requestAccounts':
        if (this.asking > 0) await this.end(); // the viewer has turned away from that app
        return (await this.connected()).accounts;
    }
    const connection = await this.connected();
    if (method === 'eth_chainId') return `0x${connection.chainId.toString(16)}`;
    if (method === 'wallet_switchEthereumChain') {
      const { chainId } = params[0] as { chainId: string };
      if (!connection.use(Number(chainId))) throw { code: 4902, message: t('{wallet} does not support the chain of this pass.', { wallet: connection.name }) };
      return null;
    }
    if (!connection.knows(method)) throw { code: 4200, message: `${connection.name} does not support ${method}.` };
    return questions.includes(method) ? this.ask(connection, method, params) : connection.request(method, params);
  }

  /** Sends a question to the app. Closing the dialog only hides it: the page below offers other wallets. */
  private async ask(connection: Connection, method: string, params: unknown[]): Promise<unknown> {
    const dialog = new Dialog();
    dialog.showQuestion(connection.name, isPhone() ? connection.link : undefined);
    this.asking++;
    try {
      const answer = await connection.request(method, params);
      if (!this.watches) this.endSoon();
      return answer;
    } finally {
      this.asking--;
      dialog.close();
    }
  }

  private async connected(): Promise<Connection> {
    if (this.connection) return this.connection;
    const connection = await this.connect();
    connection.ended.catch(() => {
      if (this.connection === connection) this.connection = undefined; // by the app
    });
    this.connection = connection;
    return connection;
  }

  /** Shows a code until an app has accepted it. */
  private async connect(): Promise<Connection> {
    await translated();
    const dialog = new Dialog();
    try {
      for (let codes = 0; codes < most; codes++) {
        const inviting = invite(this.settings);
        try {
          const { uri, accepted } = await Promise.race([inviting, dialog.left]);
          dialog.showCode(uri);
          return await Promise.race([accepted, dialog.left]);
        } catch (e) {
          void inviting.then((i) => i.cancel(), () => undefined);
          if (!(e instanceof Expired)) throw e;
        }
      }
      throw { message: '' }; // the page says that nothing was signed
    } catch (e) {
      if (!(e instanceof Unreachable)) throw e;
      console.warn(`WalletConnect: no answer from ${this.settings.relay}. ${e.message}`);
      throw { message: t('This device cannot reach WalletConnect. Another network may help.') };
    } finally {
      dialog.close();
    }
  }

  private endSoon(): void {
    const { connection } = this;
    setTimeout(() => this.connection === connection && void this.end(), polite);
  }

  private async end(): Promise<void> {
    const { connection } = this;
    this.connection = undefined;
    await connection?.end();
  }
}
