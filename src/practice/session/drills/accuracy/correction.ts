// Finds the right line for a wrong one, in the user's own spelling.
import { copyClusterState } from '#cluster/copy.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { forkCluster, splitScript } from '../../../diagnosis/scripts.ts';
import { findMistake } from './rule.ts';
import { hasWritten, listWrittenFiles } from './steps.ts';
import { listFailedChecks, openPrompt } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillTask } from './types.ts';

/** The most later lines of the user that are tried. */
const maxLaterLines = 2;

/** Adds a flag to the first command, before its `--`, pipe or redirection. */
const addFlag = (line: string, flag: string): string =>
  line.replace(/ +(?=-- |\||\d?>|&&|;)|\s*$/, (gap) => ` ${flag}${gap}`);

/** Returns the line with the wrong word replaced: at each place where it occurs, and then at all of them. */
function listRepairs(line: string, { kind, found, expected }: DrillMistake): string[] {
  if (!found || !expected) return [];
  const [from, to] = kind === 'type' ? [found.toLowerCase(), expected.toLowerCase()] : [found, expected];
  const word = new RegExp(`(?<![\\w.-])${escapeRegExp(from)}(?![\\w.-])`, 'g');
  const single = [...line.matchAll(word)].map(
    ({ index }) => line.slice(0, index) + to + line.slice(index + from.length),
  );
  if (single.length === 0 && kind === 'namespace') return [addFlag(line, `-n ${to}`)];
  return [...single.slice(0, 3), line.replace(word, () => to)];
}

/**
 * Returns a line that works in place of `wrong`, as a test on a copy shows, or undefined. It solves the drill, unless the
 * solution needs several lines and it is a repair that has no mistake.
 */
export function findRightLine(
  task: DrillTask,
  steps: readonly AnswerStep[],
  wrong: AnswerStep,
  mistake: DrillMistake,
): string | undefined {
  const position = steps.indexOf(wrong);
  const repairs = listRepairs(wrong.line, mistake);
  const later = steps
    .slice(position + 1)
    .filter(hasWritten)
    .slice(-maxLaterLines)
    .reverse();
  const candidates = new Set([...repairs, ...later.map(({ line }) => line)]);
  candidates.delete(wrong.line);
  const { before } = wrong;
  return [...candidates].find((line) => {
    const cluster = forkCluster(before);
    const effects = openPrompt(cluster)(line);
    if (effects.error) return false;

    const failed = listFailedChecks(task, cluster);
    if (failed.length === 0) return true;
    if (!repairs.includes(line) || splitScript(task.lab.solution).length === 1) return false;

    const after = copyClusterState(cluster.state);
    const step = { line, effects, before, after, failed, files: listWrittenFiles(effects, before, after) };
    return hasWritten(step) && !findMistake(task, step, steps[position - 1]);
  });
}
