// Drives the transcript of a watch page. Each function takes a Playwright page.

/** Waits until the panel is `empty`, `loading`, `failed` or `shown`. */
export const awaitTranscript = (page, phase) =>
  page.locator(`#transcript[data-transcript="${phase}"]`).waitFor({ state: 'attached' });

export const toggleTranscript = (page) => page.locator('[data-action="transcript"]').click();

/** Opens the closed panel, and waits for its text. */
export async function openTranscript(page) {
  await toggleTranscript(page);
  await awaitTranscript(page, 'shown');
}

/** The texts of the lines near the view, without their times. Up to 80 lines, that is all of them. */
export const transcriptLines = (page) => page.locator('#transcript-lines span').allTextContents();

/** Searches, and returns what the panel says: "1 of 3" or "No matches". */
export async function searchTranscript(page, query) {
  await page.locator('#transcript-search').fill(query);
  return page.locator('#transcript-count').textContent();
}

/** Presses the selected match. Returns the start of its line and where the seek has landed, in seconds. */
export async function pressMatch(page) {
  const mark = page.locator('#transcript mark[data-selected]').first();
  const start = await mark.evaluate((e) => Number(e.closest('[data-start]').dataset.start));
  const seek = await page.evaluateHandle(() => {
    const video = document.querySelector('streamgate-player').shadowRoot.querySelector('video');
    const landed = new Promise((done) =>
      video.addEventListener('seeked', () => done(video.currentTime), { once: true }),
    );
    return { landed };
  });

  await mark.click();
  return { start, landed: await seek.evaluate(({ landed }) => landed) };
}
