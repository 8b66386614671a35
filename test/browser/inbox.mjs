// A customer's emails with codes, as a mail server of the tests has received them, and the form that takes them.
import { eventually } from './shop.mjs';

const codeSubject = /^(\d{8}) is your code/;

export class Inbox {
  #read = new Set();

  /** @param {string} address @param {() => Promise<{to: string[], subject: string, text: string}[]>} messages */
  constructor(address, messages) {
    this.address = address;
    this.messages = messages;
  }

  static at(demo, address) {
    return new Inbox(address, async () => (await fetch(`${demo.mailbox}/messages`)).json());
  }

  async all() {
    return (await this.messages()).filter((m) => m.to.includes(this.address));
  }

  async codes() {
    return (await this.all()).filter((m) => codeSubject.test(m.subject));
  }

  /** Waits for the next email with a code. */
  async next() {
    const unread = async () => (await this.codes()).find((m) => !this.#read.has(m.text));
    const mail = await eventually(`${this.address} has a new code`, unread);
    this.#read.add(mail.text);
    return { code: codeSubject.exec(mail.subject)[1], link: /https:\S+\/account#\S+/.exec(mail.text)[0] };
  }
}

export async function enterAddress(page, address) {
  await page.getByLabel('Your email address').fill(address);
  await page.locator('form [data-action="email"]').click();
}

export async function enterCode(page, code) {
  await page.getByLabel('8-digit code').fill(code);
  await page.locator('[data-action="verify"]').click();
}

export async function signIn(page, inbox) {
  await enterAddress(page, inbox.address);
  await enterCode(page, (await inbox.next()).code);
}
