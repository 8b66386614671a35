// Televisions: read from the sofa, and driven with the arrow keys of a remote control.

/** Whether the browser runs on a television or a box at one. */
export function isTV(agent = navigator.userAgent): boolean {
  return /\bTV\b|SmartTV|SMART-TV|Tizen|Web0S|NetCast|BRAVIA|CrKey|\bAFT[A-Z]|Roku|HbbTV/i.test(agent) && !/iPhone|iPad|Mobile/.test(agent);
}

const steps: Record<string, number> = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };

/** Moves the focus among the buttons in `where` with the arrow keys. Returns whether it did. */
export function moveFocus(where: ParentNode, key: string): boolean {
  const step = steps[key];
  if (!step) return false;
  const buttons = [...where.querySelectorAll<HTMLElement>('button, a[href]')].filter((b) => b.checkVisibility?.() ?? true);
  if (buttons.length === 0) return false;
  const root = buttons[0]?.getRootNode() as Document | ShadowRoot;
  const at = buttons.indexOf(root.activeElement as HTMLElement);
  buttons[at < 0 ? 0 : (at + step + buttons.length) % buttons.length]?.focus();
  return true;
}
