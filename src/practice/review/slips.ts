// The slips of a review: those that its diagnosis has proved, and those that the user has corrected, which the
// diagnosis of the last state cannot see.
import { deepEqual } from '#lib/json.ts';
import type { Finding } from '../labs/index.ts';
import { type SlipKind, slipDescriptions } from '../labs/slips.ts';
import type { StateGrade } from './record.ts';
import type { TimelineStep } from './timeline.ts';
import type { Slip } from './types.ts';

/** The grade before each step, followed by the grade after the last one. */
export type GradeSeries = readonly (StateGrade | undefined)[];

/** The statuses of a command that was interrupted with Ctrl-C, had its pipe closed, was terminated, or was suspended. */
const stoppedStatuses = new Set([130, 141, 143, 148]);

export const isFailureStatus = (status: number | null | undefined): boolean =>
  status ? !stoppedStatuses.has(status) : false;

/** An object of the same name may also belong in another namespace that the task names. */
const endsWithNameIn = (task: string, found: string): boolean => task.includes(`\`${found.split(' ').at(-1)}\``);

export const slipKindOf = ({ slip, found }: Finding, task: string): SlipKind | undefined =>
  slip === 'namespace' && endsWithNameIn(task, found) ? undefined : slip;

const describeFinding = ({ expected, found }: Finding): string => `Expected: ${expected}. Found: ${found}.`;

/**
 * A wrong namespace belongs to the step with which a check began to report it, provided that the work was simply missing
 * before. No other kind counts, because a file may be somewhere else on purpose before it is copied or renamed.
 */
function findCorrectedObjects(steps: readonly TimelineStep[], grades: GradeSeries, task: string): Slip[] {
  const findings = grades.map((grade) =>
    (grade?.checks ?? []).flatMap(({ id, findings: own }) =>
      own.map((finding) => ({
        key: `${id} ${finding.expected}`,
        isSlip: slipKindOf(finding, task) === 'namespace',
        finding,
      })),
    ),
  );
  return steps.flatMap(({ hasBackgroundJobs }, i) =>
    (findings[i + 1] ?? []).flatMap(({ key, isSlip, finding }): Slip[] => {
      const history = findings.map((all) => all.find((one) => one.key === key)?.isSlip);
      const isCorrected = isSlip && history[i] === false && !history[0] && !history.at(-1) && !hasBackgroundJobs;
      return isCorrected ? [{ kind: 'namespace', command: i + 1, message: describeFinding(finding) }] : [];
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

function findCorrectedCommands(steps: readonly TimelineStep[]): Slip[] {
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

/** A slip that the diagnosis has proved, with the number of its command. */
export interface DecidedSlip {
  kind: SlipKind;
  command: number;
}

/** Only a wrong place and a missing verification are listed, because the checks of a review show any other mistake. */
function describeDecidedSlip({ kind, command }: DecidedSlip, last: StateGrade | undefined): Slip | undefined {
  if (kind === 'unverified')
    return {
      kind,
      command,
      message: 'No command checked the result of this last change, and the task was not complete.',
    };
  if (command === 0 || (kind !== 'machine' && kind !== 'namespace' && kind !== 'name' && kind !== 'file'))
    return undefined;

  const finding = last?.checks.flatMap(({ findings }) => findings).find(({ slip }) => slip === kind);
  const message = finding ? describeFinding(finding) : `${slipDescriptions[kind].mistake}.`;
  return { kind: kind === 'machine' ? 'host' : kind, command, message };
}

export function listReviewSlips(
  steps: readonly TimelineStep[],
  grades: GradeSeries,
  task: string,
  decided: readonly DecidedSlip[],
): Slip[] {
  const all = [
    ...decided.flatMap((slip) => describeDecidedSlip(slip, grades.at(-1)) ?? []),
    ...findCorrectedObjects(steps, grades, task),
    ...findCorrectedCommands(steps),
  ];
  return all
    .filter((slip) => all.find(({ kind, command }) => kind === slip.kind && command === slip.command) === slip)
    .sort((a, b) => a.command - b.command);
}
