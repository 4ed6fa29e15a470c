// Finds the work that was meant for the displayed task, but was done on the host of another one. Reading ahead while
// finishing a task is no mistake, so a write counts only if the displayed task names its target and the host's task does not.
import type { CommandEffects, WriteRequest } from '#lib/effects.ts';
import type { Lab } from '../../labs/index.ts';
import type { WrongHostWrite } from '../../progress/examRecord.ts';
import type { RunningExam, RunningTask } from '../../progress/index.ts';
import type { AttemptEvent } from '../../review/record.ts';
import { maskSlipCommand } from '../../review/savedSlips.ts';
import { SecretMask } from '../../review/secretMask.ts';
import { candidateHome } from '../../runner/userFiles.ts';

type TaskTexts = Pick<Lab, 'task' | 'solution'>;

const actions = { create: 'created', update: 'changed', patch: 'changed', delete: 'deleted' } as const;

/** A task writes each name and path as inline code. */
const isNamedBy = ({ task }: TaskTexts, name: string): boolean => task.includes(`\`${name}\``);

/** Includes the solution, because a troubleshooting task does not name what has to be repaired. */
const isUsedBy = ({ task, solution }: TaskTexts, name: string): boolean =>
  `${task}\n${solution}`.split(/[^\w./~-]+/).some((word) => word === name || word.endsWith(`/${name}`));

function isObjectOf(displayed: TaskTexts, own: TaskTexts, { kind, name, namespace }: WriteRequest): boolean {
  const mentionsKind = `${displayed.task}\n${displayed.solution}`.toLowerCase().includes(kind.toLowerCase());
  if (name === undefined || !isNamedBy(displayed, name) || !mentionsKind) return false;
  if (namespace === undefined || namespace === 'default') return !isUsedBy(own, name);
  // Two tasks can use one name in different namespaces.
  return isNamedBy(displayed, namespace) && !(isUsedBy(own, name) && isUsedBy(own, namespace));
}

function listSpellings(path: string): string[] {
  const relative = path.startsWith(`${candidateHome}/`) ? path.slice(candidateHome.length + 1) : undefined;
  return relative ? [path, `~/${relative}`, relative] : [path];
}

export const namesFile = (task: TaskTexts, path: string): boolean =>
  listSpellings(path).some((one) => isNamedBy(task, one));

function isFileOf(displayed: TaskTexts, own: TaskTexts, path: string): boolean {
  return namesFile(displayed, path) && !listSpellings(path).some((one) => isUsedBy(own, one));
}

function listWrites(
  { writes, filesWritten }: CommandEffects,
  displayed: TaskTexts,
  own: TaskTexts,
  { n, host = 'base', hostnames = {} }: RunningTask,
): WrongHostWrite[] {
  const objects = writes
    .filter((write) => write.outcome === 'accepted' && isObjectOf(displayed, own, write))
    .map(({ verb, kind, name, subresource }): WrongHostWrite => {
      const action = subresource ? 'changed' : actions[verb];
      return { action, target: `${kind} ${name}`, host, task: n };
    });
  // All tasks share the base host, and a task's own checks report a file that is there.
  const hosts = [host, ...Object.values(hostnames)];
  const files = filesWritten.flatMap(({ host: fileHost = '', path }): WrongHostWrite[] =>
    hosts.includes(fileHost) && isFileOf(displayed, own, path)
      ? [{ action: 'changed', target: path, host: fileHost, task: n, ...(fileHost !== host && { isOtherNode: true }) }]
      : [],
  );
  return [...objects, ...files];
}

/**
 * Searches the record of the task `own`, and returns the first write to each target by the number of the task for which
 * it was meant. A command belongs to the task that was displayed when it started.
 */
export function findWrongHostWrites(
  { displays = [] }: RunningExam,
  own: RunningTask,
  events: readonly AttemptEvent[],
  findLab: (n: number) => TaskTexts | undefined,
): Map<number, WrongHostWrite[]> {
  const found = new Map<number, WrongHostWrite[]>();
  const displayedByStep = new Map<string, number | undefined>();
  const lines = new Map<string, string>();
  for (const event of events) {
    if (event.type === 'start' && event.kind === 'command') lines.set(event.step, event.line);
    if (event.type === 'start') displayedByStep.set(event.step, displays.findLast(({ at }) => at <= event.at)?.task);
    if (event.type !== 'effects') continue;
    const n = displayedByStep.get(event.step) ?? own.n;
    const [displayedLab, ownLab] = n === own.n ? [] : [findLab(n), findLab(own.n)];
    if (!displayedLab || !ownLab) continue;
    const command = maskSlipCommand(lines.get(event.step) ?? '', new SecretMask([]), event.effects);
    for (const write of listWrites(event.effects, displayedLab, ownLab, own)) {
      const known = found.get(n) ?? [];
      if (!known.some(({ target, host }) => target === write.target && host === write.host))
        found.set(n, [...known, { ...write, ...(command !== '' && { command }) }]);
    }
  }
  return found;
}
