// Decides whether the result of a drill shows the solution, and prepares it for display.
import {
  countKeystrokes,
  type Drill,
  diffEditedFile,
  markDifferences,
  type SolutionLine,
  shortestSolution,
} from '../../labs/index.ts';
import type { DrillResult } from './types.ts';

const editorCommand = /(^|[;&|] *|sudo +)(vim?|nano|(k|kubectl) (.* )?edit) /;

/** Saving fewer keystrokes than the alias `k` does is not worth an interruption. */
const minSaving = 6;

/** A user who copied the value from another output has not practiced the expression. */
function findUnusedJsonPath({ group, solution }: Drill, typed: readonly string[]): string | undefined {
  const isUnused = group === 'jsonpath' && !typed.some((line) => line.includes('jsonpath'));
  return isUnused ? /-o ?jsonpath=('[^']*'|"[^"]*"|\S+)/.exec(solution.join('\n'))?.[0] : undefined;
}

/** The placeholders of `drill` must be replaced. `typed` has all command lines, and `answer` those that solved it. */
export function compareWithSolution(
  drill: Drill,
  typed: readonly string[],
  answer: readonly string[],
  { done, inPar, keys }: Pick<DrillResult, 'done' | 'inPar' | 'keys'>,
): Pick<DrillResult, 'fewestKeys' | 'solution' | 'tip'> {
  const shortest = shortestSolution(drill.solution.join('\n'));
  const tip = drill.tip === undefined ? {} : { tip: drill.tip };
  const fewestKeys = countKeystrokes(shortest);
  if (done && !drill.edited && !typed.some((line) => editorCommand.test(line))) {
    // Looking around and corrected typos do not make the solution a shorter command. With several commands, the lines
    // that only prepare the answer cannot be told from looking.
    const used = Math.min(keys, countKeystrokes(shortest.length === 1 ? answer : typed));
    const isTyped = shortest.every((text) => typed.some((line) => line.trim() === text));
    if (used - fewestKeys >= minSaving && !isTyped)
      return { fewestKeys, solution: markDifferences(shortest, typed), ...tip };
    const text = findUnusedJsonPath(drill, typed);
    return {
      fewestKeys: fewestKeys <= used ? fewestKeys : keys,
      ...(text && { solution: [{ text, marks: [] }], ...tip }),
    };
  }
  // Keystrokes in an editor are unknown, so the time decides whether there is something to learn.
  if (inPar) return {};
  const solution = shortest.map((text): SolutionLine => {
    const diff = diffEditedFile(text, drill.files, drill.edited);
    return { text, marks: [], ...(diff ? { diff } : {}) };
  });
  return { solution, ...tip };
}
