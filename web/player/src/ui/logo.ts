// Makes any logo visible: crops its empty margins, and puts a plate behind it where it would vanish. The browser does
// this, because only it can draw all formats, and it knows the page's colour.

/** A part of a picture, in shares of its width and height. */
export type Box = Record<'x' | 'y' | 'width' | 'height', number>;

const whole: Box = { x: 0, y: 0, width: 1, height: 1 };
const side = 512; // pixels; the size at which a logo is examined, and shown after cropping
const faint = 24; // of 255; the noise of JPEG stays below this difference
const fullEnough = 0.8; // a logo that fills this share of both sides is not cropped
const tolerated = 0.2; // the share of a logo's outline that may vanish
const plates: [colour: string, luminance: number][] = [
  ['#fff', 1],
  ['#16181d', 0.009],
  ['#767676', 0.18], // for a logo that is both black and white
];

/** Draws a part of a picture with the given longer side. */
export function draw(image: HTMLImageElement, box: Box, longerSide: number): CanvasRenderingContext2D {
  const scale = longerSide / Math.max(image.naturalWidth * box.width, image.naturalHeight * box.height);
  const width = image.naturalWidth * scale;
  const height = image.naturalHeight * scale;

  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(width * box.width));
  canvas.height = Math.max(1, Math.round(height * box.height));
  const context = canvas.getContext('2d');
  if (!context) throw new Error('the browser has no canvas');

  context.imageSmoothingQuality = 'high';
  context.drawImage(image, -box.x * width, -box.y * height, width, height);
  return context;
}

function pixelsOf(context: CanvasRenderingContext2D): ImageData {
  return context.getImageData(0, 0, context.canvas.width, context.canvas.height);
}

/** The picture without its margins, which are transparent, or else have the colour of all four corners. */
export function contentOf(image: HTMLImageElement): Box {
  const { data, width, height } = pixelsOf(draw(image, whole, side));
  const isOpaque = !data.some((value, at) => at % 4 === 3 && value <= faint);
  const isContent = (x: number, y: number): boolean => {
    const at = 4 * (y * width + x);
    if (!isOpaque) return (data[at + 3] ?? 0) > faint;
    return [0, 1, 2].some((channel) => Math.abs((data[at + channel] ?? 0) - (data[channel] ?? 0)) > faint);
  };
  if (isOpaque && (isContent(width - 1, 0) || isContent(0, height - 1) || isContent(width - 1, height - 1)))
    return whole;

  let [left, top, right, bottom] = [width, height, 0, 0];
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      if (!isContent(x, y)) continue;
      left = Math.min(left, x);
      top = Math.min(top, y);
      right = Math.max(right, x + 1);
      bottom = Math.max(bottom, y + 1);
    }
  }
  if (right <= left) return whole;

  // A background belongs to the design, so some of it stays.
  const margin = isOpaque ? Math.ceil(Math.min(right - left, bottom - top) / 4) : 1;
  const x = Math.max(0, left - margin) / width;
  const y = Math.max(0, top - margin) / height;
  const box = {
    x,
    y,
    width: Math.min(1, (right + margin) / width) - x,
    height: Math.min(1, (bottom + margin) / height) - y,
  };
  return Math.min(box.width, box.height) < fullEnough ? box : whole;
}

/** The relative luminance of WCAG 2.2, nearly. */
function luminance([red = 0, green = 0, blue = 0]: Iterable<number>): number {
  return 0.2126 * (red / 255) ** 2.2 + 0.7152 * (green / 255) ** 2.2 + 0.0722 * (blue / 255) ** 2.2;
}

/** The luminance of each pixel that borders on transparency. An opaque picture has none. */
function outlineOf({ data, width }: ImageData): number[] {
  const isClear = (at: number): boolean => (data[at + 3] ?? 255) < 128;
  const outline: number[] = [];
  for (let at = 0; at < data.length; at += 4) {
    const isAtEdge = isClear(at - 4) || isClear(at + 4) || isClear(at - 4 * width) || isClear(at + 4 * width);
    if (isAtEdge && !isClear(at)) outline.push(luminance(data.subarray(at, at + 3)));
  }
  return outline;
}

/** The share of an outline that cannot be told from a ground. */
function lostOn(ground: number, outline: number[]): number {
  const minContrast = ground > 0.5 ? 1.4 : 2; // yellow has little contrast on white, and still shows by its hue
  const isLost = (own: number): boolean =>
    (Math.max(own, ground) + 0.05) / (Math.min(own, ground) + 0.05) < minContrast;
  return outline.filter(isLost).length / Math.max(1, outline.length);
}

/** The colour of the plate that an outline needs on a ground; empty if it needs none, or none helps. */
function plateFor(outline: number[], ground: number): string {
  if (lostOn(ground, outline) <= tolerated) return '';
  return plates.find(([, plate]) => lostOn(plate, outline) <= tolerated)?.[0] ?? '';
}

/** The luminance of the nearest background around an element. */
function groundOf(element: Element): number {
  for (let around = element.parentElement; around; around = around.parentElement) {
    const parts = (getComputedStyle(around).backgroundColor.match(/[\d.]+/g) ?? []).map(Number);
    const alpha = parts[3] ?? 1;
    if (alpha > 0.5) return luminance(parts);
  }
  return 1;
}

/** Fits a logo that is in the page, and again when the theme changes. A logo that cannot be read stays as it is. */
export async function showLogo(image: HTMLImageElement): Promise<void> {
  try {
    await image.decode();
    const box = contentOf(image);
    const content = draw(image, box, side);
    if (box !== whole) image.src = content.canvas.toDataURL();

    const outline = outlineOf(pixelsOf(content));
    const setPlate = (): void => {
      const plate = plateFor(outline, groundOf(image));
      // A shadow widens the plate without moving anything.
      Object.assign(image.style, {
        backgroundColor: plate,
        boxShadow: plate && `0 0 0 .25rem ${plate}`,
        borderRadius: plate && '.125rem',
      });
    };
    setPlate();
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', setPlate);
  } catch {
    // The picture is broken, or the browser hides the pixels of a canvas.
  }
}
