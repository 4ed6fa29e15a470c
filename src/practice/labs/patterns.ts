// Matches a lab's regular expressions. They are JavaScript's, whose engine can backtrack for years, so they have a time limit.
import { type Context, createContext, runInContext } from 'node:vm';
import { printable } from '#lib/formats/printable.ts';
import { memoizeByText } from '#lib/memoize.ts';

const maxSeconds = 2;
/** Starting the timer costs about as much as a short match, so patterns below this bound go without it. */
const maxUntimedSteps = 1e7;

export class SlowPatternError extends Error {
  override name = 'SlowPatternError';

  constructor(pattern: string) {
    super(
      `the lab's regular expression /${printable(pattern.slice(0, 80))}/ was stopped after ${maxSeconds} seconds. Its author must simplify it, for example by removing nested repetition.`,
    );
  }
}

/** An upper bound. It also counts escaped characters, and gives up on repeated groups and backreferences. */
function estimateSteps(pattern: string, text: string): number {
  if (/\)[*+{]|\\[1-9k]/.test(pattern)) return Number.POSITIVE_INFINITY;

  const loops = pattern.match(/[*+{]/g)?.length ?? 0;
  const choices = pattern.match(/[?|]/g)?.length ?? 0;
  return pattern.length * (text.length + 1) ** (loops + 1) * 2 ** choices;
}

let context: Context | undefined;

/** Returns undefined at the limit. A check that waits matches the same text once per simulated second. */
const testWithTimer = memoizeByText((pattern: string, flags: string, text: string): boolean | undefined => {
  context ??= createContext();
  Object.assign(context, { regexp: new RegExp(pattern, flags), text });

  try {
    return runInContext('regexp.test(text)', context, { timeout: maxSeconds * 1000 });
  } catch {
    return undefined;
  }
});

export function matchesLabPattern(pattern: string, text: string, flags = ''): boolean {
  if (estimateSteps(pattern, text) < maxUntimedSteps) return new RegExp(pattern, flags).test(text);

  const isMatch = testWithTimer(pattern, flags, text);
  if (isMatch === undefined) throw new SlowPatternError(pattern);
  return isMatch;
}
