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

/** The placeholders of `drill` must be replaced. `typed` has the user's command lines. */
export function compareWithSolution(
  drill: Drill,
  typed: readonly string[],
  { done, inPar, keys }: Pick<DrillResult, 'done' | 'inPar' | 'keys'>,
): Pick<DrillResult, 'fewestKeys' | 'solution' | 'tip'> {
  const shortest = shortestSolution(drill.solution.join('\n'));
  const tip = drill.tip === undefined ? {} : { tip: drill.tip };
  const fewestKeys = countKeystrokes(shortest);
  if (done && !drill.edited && !typed.some((line) => editorCommand.test(line))) {
    // A user who typed the solution spent the extra keystrokes on something else, such as a corrected typo.
    const isShorter = fewestKeys < keys && !shortest.every((text) => typed.some((line) => line.trim() === text));
    return { fewestKeys, ...(isShorter ? { solution: markDifferences(shortest, typed), ...tip } : {}) };
  }
  // Keystrokes in an editor are unknown, so the time decides whether there is something to learn.
  if (inPar) return {};
  const solution = shortest.map((text): SolutionLine => {
    const diff = diffEditedFile(text, drill.files, drill.edited);
    return { text, marks: [], ...(diff ? { diff } : {}) };
  });
  return { solution, ...tip };
}
