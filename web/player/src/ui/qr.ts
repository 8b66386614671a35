// Draws a QR code.
import { generate } from 'lean-qr';
import { toSvg } from 'lean-qr/extras/svg';

/** The QR code of a text, with the quiet zone that scanners need. Its colours are the element's. */
export function qrCode(text: string): SVGElement {
  const svg = toSvg(generate(text), document, { on: 'currentColor', padX: 4, padY: 4 });
  svg.setAttribute('aria-hidden', 'true'); // the address stands beside it
  return svg;
}
