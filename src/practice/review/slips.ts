// Finds slips: work with the right intent that went to the wrong place or was not verified. A wrong report costs the
// user's trust, so every rule needs proof from a check or from the user's own correction.
import { deepEqual } from '#lib/json.ts';
import type { Finding } from '../labs/index.ts';
import type { SlipKind } from '../labs/slips.ts';
import type { StateGrade } from './record.ts';
import type { TimelineStep } from './timeline.ts';
import type { Slip } from './types.ts';

/** The grade before each step, followed by the grade after the last one. */
export type GradeSeries = readonly (StateGrade | undefined)[];

/** The statuses of a command that was interrupted with Ctrl-C, had its pipe closed, was terminated, or was suspended. */
const stoppedStatuses = new Set([130, 141, 143, 148]);

export const isFailureStatus = (status: number | null | undefined): boolean =>
  status ? !stoppedStatuses.has(status) : false;

/** Only right work in the wrong place is reported, because the checks of a review list any other mistake. */
const toReviewKind = (kind: SlipKind | undefined): Slip['kind'] | undefined =>
  kind === 'machine' ? 'host' : kind === 'namespace' || kind === 'name' || kind === 'file' ? kind : undefined;

/** An object of the same name may also belong in another namespace that the task names. */
const endsWithNameIn = (task: string, found: string): boolean => task.includes(`\`${found.split(' ').at(-1)}\``);

export const slipKindOf = ({ slip, found }: Finding, task: string): SlipKind | undefined =>
  slip === 'namespace' && endsWithNameIn(task, found) ? undefined : slip;

/** `key` identifies what is expected, whether or not the check recognizes a mistake. */
const listFindings = (grade: StateGrade | undefined, task: string) =>
  (grade?.checks ?? []).flatMap(({ id, findings }) =>
    findings.map((finding) => ({
      key: `${id} ${finding.expected}`,
      kind: toReviewKind(slipKindOf(finding, task)),
      message: `Expected: ${finding.expected}. Found: ${finding.found}.`,
    })),
  );

/**
 * A mistake that a check recognizes belongs to the step with which it appeared, provided that the work was simply
 * missing before. A file may be somewhere else on purpose before it is copied or renamed, so only a wrong namespace
 * counts if it was corrected later.
 */
function findGradedSlips(steps: readonly TimelineStep[], grades: GradeSeries, task: string): Slip[] {
  const findings = grades.map((grade) => listFindings(grade, task));
  return steps.flatMap(({ hasBackgroundJobs }, i) =>
    (findings[i + 1] ?? []).flatMap(({ key, kind, message }) => {
      const history = findings.map((all) => all.find((finding) => finding.key === key));
      const isNew = history[i] !== undefined && history[i].kind !== kind && history[0]?.kind !== kind;
      const isLasting = history.slice(i + 1).every((finding) => finding?.kind === kind);
      return kind && isNew && !hasBackgroundJobs && (kind === 'namespace' || isLasting)
        ? [{ kind, command: i + 1, message }]
        : [];
    }),
  );
}

const navigationPrograms = ['ssh', 'sudo', 'clear', 'sleep'];

/** Whether a step only moved between hosts and directories, or waited. */
const isNavigation = ({ change, effects }: TimelineStep): boolean =>
  !change && effects?.programs.every(({ argv: [name = ''] }) => navigationPrograms.includes(name)) === true;

/** Returns the namespace in which the next step repeated a kubectl command that had failed in another one. */
function findCorrectedNamespace(failed: TimelineStep, next: TimelineStep): string | undefined {
  const [first, second] = [failed, next].map(({ effects }) => {
    const [call, ...others] = effects?.kubectl ?? [];
    const objects = call?.targets.map(({ kind, name }) => [kind, name]);
    return (
      others.length === 0 &&
      call && { request: [call.verb, objects, call.options], namespace: call.targets[0]?.namespace }
    );
  });
  const isRepeated = first && second && failed.host === next.host && deepEqual(first.request, second.request);
  return isRepeated && first.namespace !== second.namespace ? second.namespace : undefined;
}

/** Compares a failed command with the successful one that followed it. */
function explainCorrection(failed: TimelineStep, next: TimelineStep): Omit<Slip, 'command'> | undefined {
  const namespace = findCorrectedNamespace(failed, next);
  if (namespace) return { kind: 'namespace', message: `It failed, and then worked in namespace ${namespace}.` };
  // Running one test on several hosts is diagnosis, unless the first host does not even have the program.
  const isMisplaced = failed.end?.status === 127 || (next.change && next.effects?.endsWithChange);
  const isSameUser = failed.shell?.user === next.shell?.user;
  if (failed.line === next.line && failed.host && next.host && failed.host !== next.host && isMisplaced && isSameUser)
    return { kind: 'host', message: `It failed on ${failed.host}, and then worked on ${next.host}.` };
  return undefined;
}

function findCorrectedSlips(steps: readonly TimelineStep[]): Slip[] {
  return steps.flatMap((step, i) => {
    if (!isFailureStatus(step.end?.status) || !step.effects?.error) return [];
    const next = steps.slice(i + 1).find((later) => !isNavigation(later));
    const slip = next?.end?.status === 0 && explainCorrection(step, next);
    return slip ? [{ ...slip, command: i + 1 }] : [];
  });
}

/** The number of the last command, if it made a change whose result nothing has shown. */
export function findUnverifiedCommand(steps: readonly TimelineStep[]): number | undefined {
  const index = steps.findLastIndex((step) => !isNavigation(step));
  const last = steps[index];
  if (last?.kind !== 'command' || !last.change || last.end?.status !== 0 || last.hasBackgroundJobs) return undefined;
  return last.effects?.endsWithChange ? index + 1 : undefined;
}

/** Skipping the verification is a slip only if it cost points. */
function findUnverifiedChange(steps: readonly TimelineStep[], grades: GradeSeries): Slip[] {
  const command = findUnverifiedCommand(steps);
  const points = grades.at(-1)?.points;
  if (command === undefined || points === undefined || points === 100) return [];
  const message = 'No command checked the result of this last change, and the task was not complete.';
  return [{ kind: 'unverified', command, message }];
}

/** `isSubmitted` is set for a test or an exam task. In a lab, the ticks verify each change. */
export function findSlips(
  steps: readonly TimelineStep[],
  grades: GradeSeries,
  task: string,
  isSubmitted: boolean,
): Slip[] {
  const all = [
    ...findGradedSlips(steps, grades, task),
    ...findCorrectedSlips(steps),
    ...(isSubmitted ? findUnverifiedChange(steps, grades) : []),
  ];
  return all
    .filter((slip) => all.find(({ kind, command }) => kind === slip.kind && command === slip.command) === slip)
    .sort((a, b) => a.command - b.command);
}
