// For each fault of an incident, finds when its evidence was first shown and when it was repaired.
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { PlannedFault } from '../labs/index.ts';
import type { GradeSeries } from './slips.ts';
import type { AttemptClock } from './time.ts';
import type { TimelineStep } from './timeline.ts';
import type { FaultTiming } from './types.ts';

/** A match of this length, such as `failed to load kubelet config`, is specific enough in the output of any command. */
const distinctiveLength = 20;

const genericWords = new Set(
  'ssh sudo kubectl get describe systemctl status journalctl crictl grep cat ls exec'.split(' '),
);

/** Returns the words of a command line, with each resource under its plural name. */
const normalizeWords = (line: string): string[] =>
  (line.match(/[\w.-]+/g) ?? []).map(
    (word) =>
      builtInResources.find(({ singular, shortNames }) => singular === word || shortNames.includes(word))?.resource ??
      word,
  );

/** Returns what a command examines: its first resource, unit, file name or specific program. */
function findSubject(command: string): string | undefined {
  const text = command.replace(/^ssh \S+/, '').replace(/\S*\/(?=\S)/g, (path) => (path.startsWith('/') ? '' : path));
  const words = normalizeWords(text).filter((word) => !genericWords.has(word) && /^[a-z]/i.test(word));
  // The first operand of grep is the pattern, and the second is the file.
  return /^\s*(sudo )?grep /.test(text) ? words.at(-1) : words[0];
}

/** A pattern such as `NotFound` is evidence only in the output of a command like the fault's own, on the same host. */
function isEvidence({ evidence }: PlannedFault, { line, host }: TimelineStep, length: number): boolean {
  const words = normalizeWords(line);
  const node = /^ssh (\S+)/.exec(evidence.run)?.[1];
  const isOnNode = node === undefined || host === node || words.includes(node);
  return length >= distinctiveLength || (isOnNode && words.includes(findSubject(evidence.run) ?? ''));
}

/** Returns the index of the step after which the fault stayed repaired, or -1. */
function findRepair(fault: number, grades: GradeSeries): number {
  // Evidence also disappears when more is broken, so a repair needs a later fault to be visible, or a full score.
  const isRepaired = grades.map((grade) => grade && (grade.points === 100 || (grade.openFault ?? -1) > fault));
  const isPresent = grades.map((grade) => !grade || (grade.openFault !== -1 && (grade.openFault ?? 0) <= fault));
  const index = isPresent.lastIndexOf(true);
  return grades[index] && isRepaired.includes(true, index + 1) ? index : -1;
}

export function timeFaults(
  faults: readonly PlannedFault[],
  steps: readonly TimelineStep[],
  grades: GradeSeries,
  clock: AttemptClock,
): FaultTiming[] {
  return faults.map((fault, index) => {
    const repaired = findRepair(index, grades);
    const step = steps[repaired];
    const repair = step ? { command: repaired + 1, at: clock(step.end?.at ?? step.at) } : null;
    const [evidence = null] = steps
      .flatMap((shown, i) =>
        shown.evidence
          .filter((found) => found.fault === index && isEvidence(fault, shown, found.length))
          .map(({ at }) => ({ command: i + 1, at: clock(at) })),
      )
      .filter(({ at }) => !repair || at <= repair.at)
      .sort((a, b) => a.at - b.at);
    return { fault: fault.id, evidence, repair, timeToRepair: evidence && repair && repair.at - evidence.at };
  });
}
