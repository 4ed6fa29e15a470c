// Recognizes the evidence that a hint has asked for in the output of the user's own command.

import type { Evidence } from '../../diagnosis/types.ts';
import { isReadOnly } from '../../walkthrough/readOnly.ts';

/** Returns the line of the output that shows the mistake. `output` has no styles. */
export function findEvidenceLine({ name, patterns }: Evidence, command: string, output: string): string | undefined {
  if (!isReadOnly(command) || /^\s*(echo|printf) /.test(command) || !`${command}\n${output}`.includes(name))
    return undefined;
  // This annotation repeats the whole manifest in one line.
  const lines = output.split(/\r?\n/).filter((line) => !/^\s*\{"apiVersion"/.test(line));
  const matchers = patterns.map((pattern) => new RegExp(pattern, 'i'));
  return matchers.flatMap((matcher) => lines.filter((line) => matcher.test(line)))[0];
}
