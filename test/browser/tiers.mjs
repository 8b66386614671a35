// What a test does in each tier (docs/testing.md).

/** Whether tests may judge times and stalls, which needs an idle machine. */
export const timed = process.env.TIMED === 'yes';

/** The options of a test that CI runs. Its file must be in run.mjs, or in the suite test-browser-risks. */
export const main = process.env.MAIN === 'yes' ? { only: true } : {};
