// Reduces the solution's commands in a proven repair to the work that remains.
import type { ClusterState } from '#cluster/index.ts';
import type { BlameContext } from '../blame/index.ts';
import { type Difference, isExtra, isRestart, isSameSubject, pathOf } from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { compareValues, subtract } from '../compare/values.ts';
import type { ScriptRun, ScriptStep } from '../scripts.ts';
import { listLines, type Repair } from '../search/commands.ts';
import { tryWithinBudget, type Verifier } from '../verifier.ts';

/** The version of a package and its hold are written by different commands. */
function listPlaces(difference: Difference): string[] {
  const { host, subject } = difference;
  const parts = difference.type === 'package' ? compareValues(difference.mine, difference.reference) : [];
  const paths = parts.length > 0 ? parts.map(({ path }) => path) : [pathOf(difference)];
  return paths.map(
    (path) => `${[isRestart(difference), host, subject, ...path.filter((key) => typeof key === 'string')].join(' ')} `,
  );
}

const overlaps = (place: string, others: readonly string[]): boolean =>
  others.some((other) => place.startsWith(other) || other.startsWith(place));

/**
 * Whether each place that a command changes has that command's value already, or the solution's last one. Returns
 * undefined if it changes nothing that is compared.
 */
function isFinished({ task, work, comparison }: BlameContext, step: ScriptStep): boolean | undefined {
  const { loadBefore, after, effects } = step;
  // A unit can come up during a later command than the one that has restarted it.
  const isOwn = (each: Difference): boolean =>
    !(isRestart(each) && each.host) || effects?.programs.some(({ argv }) => argv[0] === 'systemctl') === true;
  const compare = (state: ClusterState): string[] =>
    listStateDifferences(task, state, after).filter(isOwn).flatMap(listPlaces);
  const written = compare(loadBefore() ?? after);
  if (written.length === 0) return undefined;

  const open = comparison.differences.flatMap(listPlaces);
  const lacking = compare(work.state);
  return !written.some((place) => overlaps(place, open) && overlaps(place, lacking));
}

/** Returns the sets of commands to drop, the largest first. */
function listFinished(context: BlameContext, commands: readonly ScriptStep[]): ScriptStep[][] {
  const verdicts = commands.map((step) => isFinished(context, step));
  const certain = commands.filter((_, i) => verdicts[i]);
  // A command that changes nothing by itself, such as `systemctl daemon-reload`, belongs to the next one that does.
  const all = commands.filter((_, i) => verdicts.slice(i).find((verdict) => verdict !== undefined));
  return [all, certain, ...all.map((step) => [step])];
}

/** A finished command can still be needed, as `apt-mark unhold` is before an installation, so a trial decides. */
export function omitFinished(
  verifier: Verifier,
  context: BlameContext,
  { proof, commands }: Repair,
): readonly ScriptStep[] {
  const finished = commands.length > 1 ? listFinished(context, commands) : [];
  let needed = commands;
  tryWithinBudget(() => {
    for (const dropped of finished) {
      const fewer = subtract(needed, dropped);
      const isReduced = fewer.length > 0 && fewer.length < needed.length;
      if (isReduced && verifier.solves(proof.edits, listLines(context, fewer))) needed = fewer;
    }
  });
  return needed;
}

/** The same repair without its edits, and with `helm upgrade` in the place of `helm install`. */
interface Upgrade {
  script: ScriptRun;
  commands: readonly ScriptStep[];
}

/** Returns undefined unless the repair uninstalls a release only to install it again. */
export function proposeUpgrade({ comparison }: BlameContext, { proof, commands }: Repair): Upgrade | undefined {
  const { reference, differences } = comparison;
  const isReinstalled = (edit: Difference): boolean =>
    edit.type === 'release' && differences.some((each) => isSameSubject(each, edit) && !isExtra(each));
  if (proof.edits.length === 0 || !proof.edits.every(isReinstalled)) return undefined;

  const upgrades = new Map<ScriptStep, ScriptStep>();
  for (const step of commands) {
    const argv = step.effects?.programs.find((run) => run.argv[0] === 'helm' && run.argv[1] === 'install')?.argv;
    // Without values of its own, an upgrade keeps those of the user.
    const hasValues = argv?.some((word) => /^(--set|--values|-f)/.test(word));
    const line = step.line.replace('helm install', hasValues ? 'helm upgrade' : 'helm upgrade --reset-values');
    if (argv) upgrades.set(step, { ...step, line });
  }

  if (upgrades.size === 0) return undefined;

  const replace = (step: ScriptStep): ScriptStep => upgrades.get(step) ?? step;
  return { script: { ...reference, steps: reference.steps.map(replace) }, commands: commands.map(replace) };
}
