// What safari.test.ts must find. Nothing runs this.

export function newer(video: HTMLVideoElement, resp?: Response): unknown[] {
  return [AbortSignal.any([]), video.checkVisibility(), resp?.bytes(), requestIdleCallback(() => undefined)];
}

export function older(ours: { bytes(): number }): unknown[] {
  return [AbortSignal.timeout(1), [1].findLast(Boolean), ours.bytes()];
}
