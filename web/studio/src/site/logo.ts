// Turns the picture that a creator has into a logo that every page and link preview can show.

const maxBytes = 256 << 10; // the origin's limit
const sides = [512, 256]; // pixels; a PNG of the smaller size nearly always fits
const shownAsTheyAre = ['image/png', 'image/jpeg', 'image/webp'];

/**
 * Scales a large picture down, and makes a PNG of an SVG, which link previews do not show. What the browser cannot draw
 * is returned as it is, so that the origin says what is wrong with it.
 */
export async function fitLogo(file: File): Promise<Blob> {
  if (file.size <= maxBytes && shownAsTheyAre.includes(file.type)) return file;
  try {
    const image = new Image();
    image.src = await dataURL(file); // the page's policy allows no blob: pictures
    await image.decode();
    for (const side of sides) {
      const png = await scaled(image, side);
      if (png && png.size <= maxBytes) return png;
    }
  } catch {
    // It is no picture for this browser.
  }
  return file;
}

function dataURL(file: File): Promise<string> {
  return new Promise((done, fail) => {
    const reader = new FileReader();
    reader.onload = () => done(reader.result as string);
    reader.onerror = () => fail(reader.error);
    reader.readAsDataURL(file);
  });
}

function scaled(image: HTMLImageElement, side: number): Promise<Blob | null> {
  const scale = side / Math.max(image.naturalWidth, image.naturalHeight);
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(image.naturalWidth * scale);
  canvas.height = Math.round(image.naturalHeight * scale);
  const context = canvas.getContext('2d');
  if (!context) return Promise.resolve(null);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((done) => canvas.toBlob(done, 'image/png'));
}
