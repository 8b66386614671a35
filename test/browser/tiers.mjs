// What a test does in each tier (docs/testing.md).

/** Whether tests may judge times and stalls, which needs an idle machine. */
export const timed = process.env.TIMED === 'yes';

/** The options of a test that belongs to the main selection, which `make test` runs. run.mjs lists their files. */
export const main = process.env.MAIN === 'yes' ? { only: true } : {};
