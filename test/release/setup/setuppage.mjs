// Drives the studio's page "Setup".
import { assertNoSecrets } from './secrets.mjs';

export class SetupPage {
  /** @param {import('../../browser/studiopage.mjs').StudioPage} studio */
  constructor(studio) {
    this.studio = studio;
    this.page = studio.page;
    this.dialog = this.page.getByRole('dialog');
  }

  async open() {
    await this.studio.goTo('Setup');
    await this.row('chain').waitFor();
  }

  row(name) {
    return this.page.locator(`.setup-step[data-name=${name}]`);
  }

  awaitDone(name) {
    return this.row(name).and(this.page.locator('[data-done=true]')).waitFor();
  }

  /** The names of the steps that are done, or of the others. */
  names(isDone) {
    const rows = this.page.locator(`.setup-step[data-done=${isDone}]`);
    return rows.evaluateAll((all) => all.map((row) => row.dataset.name));
  }

  field(label) {
    return this.dialog.getByLabel(label, { exact: true });
  }

  /** Fills the open dialog's fields, by their labels. */
  async fill(values) {
    for (const [label, value] of Object.entries(values)) await this.field(label).fill(value);
  }

  press(name) {
    return this.dialog.getByRole('button', { name, exact: true }).click();
  }

  /** Presses a button of the dialog, which must then close. */
  async save(button) {
    await this.press(button);
    await this.dialog.waitFor({ state: 'hidden' }).catch(async (cause) => {
      throw new Error(`the dialog is still open: ${await this.dialog.innerText()}`, { cause });
    });
  }

  /** Presses a button of the dialog, and returns the reason why nothing was saved. */
  async refusal(button) {
    await this.press(button);
    const reason = await this.dialog.getByRole('alert').innerText();
    assertNoSecrets(reason, 'the refusal');
    return reason;
  }

  /** Checks the open dialog with axe in each look, and saves screenshots. */
  reviewDialog(name) {
    return this.studio.review(`setup-${name}`, this.dialog);
  }

  /** Opens the chain's dialog, and enters a URL in place of the saved one. */
  async enterProvider(url) {
    await this.studio.press('Change providers');
    await this.dialog.getByRole('button', { name: 'Replace' }).click();
    await this.fill({ 'Provider URL': url });
  }
}
