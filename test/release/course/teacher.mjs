// The teacher's part of docs/course.md, in Chromium. She has a passkey, and at first no wallet.
import { authenticator } from '../../browser/authenticator.mjs';
import { openCreator, purse } from '../../browser/customers.mjs';
import { install } from '../../browser/mockwallet.mjs';

const transcoding = 300_000; // ms; only detects a hang

/** Runs in the page. Choosing files counts twice: the button, and the system's dialog. */
function reportActions() {
  const nameOf = (e) => e.ariaLabel ?? e.labels?.[0]?.textContent ?? (e.textContent || e.type);
  let lastField;

  const pressed = ({ target, isTrusted }) => {
    const isForwarded = target.closest('label') && !target.matches('input'); // its input gets a click of its own
    if (isTrusted && !isForwarded) window.acted(nameOf(target));
  };
  const typed = ({ target }) => {
    if (target !== lastField && !target.matches('[type=checkbox], [type=radio]')) window.acted(nameOf(target));
    lastField = target;
  };
  addEventListener('click', pressed, true);
  addEventListener('input', typed, true);
}

export class Teacher {
  static async open(demo, guide, wallet) {
    const { browser, page, pages: studio } = await openCreator(demo, wallet, null);
    await authenticator(page, []);
    return Object.assign(new Teacher(), { browser, page, studio, guide });
  }

  press(label) {
    return this.guide.press(this.page, label);
  }

  field(label) {
    return this.page.getByLabel(this.guide.says(label), { exact: true });
  }

  reads(words) {
    return this.page.getByText(words).first().waitFor({ timeout: transcoding });
  }

  /** Makes a change that saves itself, and waits until it has. */
  async save(change) {
    await Promise.all([this.page.waitForResponse((r) => r.request().method() === 'PATCH' && r.ok()), change()]);
  }

  async open(section, name) {
    await this.studio.goTo(this.guide.says(section));
    await this.page.getByRole('link', { name, exact: true }).first().click();
  }

  async brand(fields) {
    await this.studio.goTo(this.guide.says('Site'));
    for (const [label, text] of Object.entries(fields)) {
      await this.field(label).fill(text);
      await this.save(() => this.field(label).blur());
    }
  }

  /** Counts her presses and the fields that she fills in, from the next page load on. */
  async countActions() {
    const actions = [];
    await this.page.exposeFunction('acted', (what) => actions.push(what));
    await this.page.addInitScript(reportActions);
    return actions;
  }

  async connectStripe() {
    await this.studio.goTo(this.guide.says('Courses'));
    await this.press('Sell a course');
    await this.press('Connect Stripe');
    await this.field('Restricted key').fill('rk_test_demo');
    await this.studio.press(this.guide.says('Connect'));
    await this.reads('Still needed: a title, a lesson, and a price.');
  }

  price(plan) {
    return this.page.getByRole('textbox', { name: this.guide.says(plan) });
  }

  async installWallet() {
    await this.page.addInitScript(install, purse);
    await this.page.reload();
  }

  /** Waits until the list of customers has somebody with these words. */
  async findsCustomer(...words) {
    await this.studio.goTo('Customers');
    const rows = this.page.getByRole('list', { name: 'Customers' }).getByRole('listitem');
    await words.reduce((some, hasText) => some.filter({ hasText }), rows).waitFor();
  }
}
