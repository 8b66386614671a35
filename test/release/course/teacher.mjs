// The teacher's part of docs/course.md, in Chromium. She has a passkey, and at first no wallet.
import { authenticator } from '../../browser/authenticator.mjs';
import { openCreator, purse } from '../../browser/customers.mjs';
import { install } from '../../browser/mockwallet.mjs';

const transcoding = 300_000; // ms; only detects a hang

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

  async createPass(name) {
    await this.studio.goTo(this.guide.says('Passes'));
    await this.press('New pass');
    await this.field('What is it called?').fill(name);
    await this.field('How long is each pass valid?').selectOption('30 days');
    await this.press('Create pass');
    await this.page.getByRole('heading', { name, level: 1 }).waitFor();
  }

  /** Returns the link of the series. */
  async createSeries(title, pass) {
    await this.studio.goTo(this.guide.says('Videos'));
    await this.press('New series');
    await this.field('Title of the series').fill(title);
    await this.press('Create');
    await this.press('One rule for all');
    await this.guide.field(this.page, 'Your pass').fill(pass);
    await this.press('Look it up');
    await this.press('Save');
    return this.page.getByRole('link', { name: 'Open the page' }).getAttribute('href');
  }

  async publishMarked(files) {
    await this.press('Upload options');
    await this.guide.field(this.page, 'Mark each viewer’s copy').check();
    await this.studio.upload(files, this.guide.says('Choose a file'));
    await this.page.locator('.sheet .row').nth(files.length - 1).getByRole('link').first().waitFor();
    await this.press('Select all');
    await this.studio.press(this.guide.says('Publish'));
    await this.page.getByRole('alertdialog').getByRole('button', { name: 'Publish' }).click();
    await this.page.locator('.sheet .row', { hasText: 'Published' }).nth(files.length - 1).waitFor({ timeout: transcoding });
  }

  async setPrice(amount, plan) {
    await this.press('Set a price');
    await this.field('Price').fill(amount);
    await this.field('How often is it paid?').selectOption({ label: this.guide.says(plan) });
    await this.press('Start selling');
    await this.page.getByRole('list', { name: 'Prices by card' }).getByText(`${amount} EUR`).waitFor();
  }

  chooseForever() {
    return this.field('How long are these passes valid?').selectOption({ label: this.guide.says('Forever') });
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
