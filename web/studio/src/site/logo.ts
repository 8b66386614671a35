// Turns the picture that a creator has into a logo that every page and link preview can show.
import { type Box, contentOf, draw } from '../../../player/src/ui/logo';
import { t } from '../lang';

const maxBytes = 256 << 10; // the origin's limit
const sides = [512, 256]; // pixels; a PNG of the smaller size nearly always fits
const shownAsTheyAre = ['image/png', 'image/jpeg', 'image/webp'];

/**
 * Crops and scales a large picture, and makes a PNG of an SVG, which link previews do not show. What the browser cannot
 * draw is returned as it is, so that the origin says what is wrong with it.
 */
export async function fitLogo(file: File): Promise<Blob> {
  if (file.size <= maxBytes && shownAsTheyAre.includes(file.type)) return file;
  if (await isCutOff(file)) throw new Error(t('The logo’s file is cut off or damaged: export or download it again.'));

  try {
    const image = new Image();
    image.src = await dataURL(file); // the page's policy allows no blob: pictures
    await image.decode();
    const content = contentOf(image);
    for (const side of sides) {
      const png = await scaled(image, content, side);
      if (png && png.size <= maxBytes) return png;
    }
  } catch {
    // It is no picture for this browser.
  }
  return file;
}

/** An image element shows a part of such a file, and the origin would get that part as a whole picture. */
async function isCutOff(file: File): Promise<boolean> {
  if (!shownAsTheyAre.includes(file.type)) return false;
  try {
    (await createImageBitmap(file)).close();
    return false;
  } catch {
    return true;
  }
}

function dataURL(file: File): Promise<string> {
  return new Promise((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => done(reader.result as string);
    reader.onerror = () => fail(reader.error);
    reader.readAsDataURL(file);
  });
}

function scaled(image: HTMLImageElement, content: Box, side: number): Promise<Blob | null> {
  return new Promise((done) => draw(image, content, side).canvas.toBlob(done, 'image/png'));
}
