// Replaces parts of hls.js that the player does not use (vite.config.ts). hls.js skips a controller
// that is undefined.
export default undefined;

/** Tells hls.js not to load with fetch. */
export const fetchSupported = (): boolean => false;

/** Only for `Hls.getMediaDecodingInfo`, which the player does not call. */
export const getMediaDecodingInfoPromise = undefined;
