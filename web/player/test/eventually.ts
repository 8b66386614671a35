import { vi } from 'vitest';

/** Retries a check until it passes. The timeout only ends a test that hangs: Vitest's default of 1 s is too short for a busy machine. */
export const eventually = <T>(check: () => T): Promise<T> => vi.waitFor(check, { timeout: 30_000 });
