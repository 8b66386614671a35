// Tests that continue where the one before them stopped.
import { test } from 'node:test';

/**
 * Returns a function that declares the next step of a story, as `test` does. A step that is selected alone first runs
 * those before it. After a failure the rest are skipped, so that one fault is reported once.
 */
export function story() {
  const steps = [];
  let next = 0;
  let failed = false;

  return (name, ...options) => {
    const run = options.pop();
    const count = steps.push({ name, run });
    test(name, ...options, async (t) => {
      if (failed) return t.skip(`it continues from "${steps[next].name}", which failed`);

      try {
        for (; next < count; next++) await steps[next].run(t);
      } catch (e) {
        failed = true;
        throw e;
      }
    });
  };
}
