// States what the record shows about a place that needs an edit: which command wrote it, or why none did.
import {
  type Difference,
  isExtra,
  isMissing,
  isPart,
  isRestart,
  isSameSubject,
  keyOf,
  type Place,
  type Restart,
} from '../compare/difference.ts';
import { listStateDifferences } from '../compare/index.ts';
import { objectsOf } from '../compare/objects.ts';
import { baseNameOf, directoryOf, isAnswerFile, isScratchFile } from '../files.ts';
import { isInGivenFile } from '../inputs.ts';
import type { ScriptStep } from '../scripts.ts';
import type { Comparison } from '../search/comparison.ts';
import { addPreparation } from '../search/preparation.ts';
import { listReaders } from '../search/restarts.ts';
import type { DiagnosedTask, RecordedWork, Work, WorkStep } from '../types.ts';
import { type Attempts, hasError, isPlainDryRun, listWrites } from './attempts.ts';
import { isMisplaced } from './misplaced.ts';
import {
  findLastChange,
  findOwnValue,
  findSource,
  findWriter,
  hasTyped,
  isTarget,
  listScriptWriters,
  listSources,
  passesOnContent,
} from './writers.ts';

/** `step` is the first command to name, unless it `isIndirect`: the mistake may then be in an earlier one. */
type OriginFacts =
  /** The place changed during the step, and has stayed. With `via`, the step wrote the value to a file first. */
  | { kind: 'wrote'; step: WorkStep; via?: { file: Place; reader: WorkStep }; isIndirect?: boolean }
  /** The step made the change, but in the place `actual`, which `writer` explains. */
  | { kind: 'misplaced'; step: WorkStep; actual: Difference; writer: Origin }
  /** An `ineffective` step succeeded, and left the place as it was. */
  | { kind: 'failed' | 'dryRun' | 'ineffective'; step: WorkStep }
  /** The step changed `configuration`, which a process reads only when it starts. A later `restart` was not enough. */
  | { kind: 'reconfigured'; step: WorkStep; configuration: Difference; restart: WorkStep | undefined }
  | { kind: 'untouched'; step?: undefined };

const recorded = Symbol('recorded');

/** Only this file can create one, and it does so only from the record. */
export type Origin = OriginFacts & { readonly [recorded]: true };

const toOrigin = (facts: OriginFacts): Origin => ({ ...facts, [recorded]: true });

/** Names no command, so it needs no proof. */
export const untouched = (): Origin => toOrigin({ kind: 'untouched' });

/** Whether the user did something wrong, rather than not having done something yet. */
export const isMistake = ({ kind }: Origin): boolean => ['wrote', 'misplaced', 'failed', 'dryRun'].includes(kind);

export interface BlameContext {
  task: DiagnosedTask;
  work: Work;
  attempts: Attempts;
  comparison: Comparison;
}

/** Such as the export of an object to edit. Nobody expects it to change the cluster. */
const onlyReadsCluster = ({ effects }: WorkStep): boolean =>
  !!effects?.kubectl.length && !effects.kubectl.some(({ isWrite }) => isWrite);

/** Of several attempts, the oldest one may explain the others. */
export function traceAttempts({ steps }: Work, attempts: readonly WorkStep[]): Origin | undefined {
  const sorted = steps.filter((step) => attempts.includes(step));
  const step =
    sorted.find((each) => hasError(each) || isPlainDryRun(each)) ?? sorted.find((each) => !onlyReadsCluster(each));
  return step && toOrigin({ kind: hasError(step) ? 'failed' : isPlainDryRun(step) ? 'dryRun' : 'ineffective', step });
}

export function traceWriter(work: Work, edit: Difference, isOutput = edit.type === 'file'): Origin | undefined {
  const writer = findWriter(work, edit);
  if (!writer) return undefined;

  const source = findSource(work, writer, edit);
  if (source) return toOrigin({ kind: 'wrote', step: source.step, via: { file: source.file, reader: writer } });

  // A redirection creates its file even if the command fails.
  const producers = [...listSources(work, writer).map(({ step }) => step), writer];
  const failed = isOutput && producers.find(({ effects }) => effects?.error);
  if (failed) return toOrigin({ kind: 'failed', step: failed });

  return toOrigin({ kind: 'wrote', step: writer, isIndirect: passesOnContent(work, writer, edit) });
}

function findRestartSince(work: Work, change: WorkStep, restart: Restart): WorkStep | undefined {
  const later = work.steps.slice(work.steps.indexOf(change)).filter((step) => !hasError(step));
  if (restart.host) return later.slice(1).find((step) => step === findWriter(work, restart));

  return later.findLast((step) => {
    const { verb, targets = [] } = listWrites(step).at(-1) ?? {};
    if (verb === 'delete') return restart.method === 'rescale' && targets.some(({ kind }) => kind === 'Pod');
    return verb === 'rollout restart' && targets.some((target) => isTarget(target, restart));
  });
}

/** Returns the change that needs this restart. */
export function traceReconfiguration({ task, work }: RecordedWork, restart: Restart): Origin | undefined {
  for (const configuration of listStateDifferences(task, work.state, task.start)) {
    if (isRestart(configuration) || (configuration.type === 'field' && configuration.path[0] === 'metadata')) continue;
    if (configuration.type === 'file' && configuration.mine?.directory) continue;
    const isRead = listReaders(work.state, configuration).some((reader) => isSameSubject(reader, restart));
    if (!isRead) continue;
    // The writer of a new object is the command that created it, but a later one may have changed its data.
    const changer =
      configuration.type === 'object' &&
      findLastChange(work, (state) => objectsOf(state).get(configuration.subject)?.data);
    const step = changer || findWriter(work, configuration);
    if (!step) continue;
    return toOrigin({ kind: 'reconfigured', step, configuration, restart: findRestartSince(work, step, restart) });
  }
  return undefined;
}

/** For work that is known to be in the wrong place. */
export function traceMisplacement(work: Work, actual: Difference): Origin | undefined {
  const origin = traceWriter(work, actual);
  if (origin?.kind !== 'wrote') return origin;

  const step = origin.via?.reader ?? origin.step;
  return toOrigin({ kind: 'misplaced', step, actual, writer: toOrigin({ kind: 'wrote', step }) });
}

function traceMisplaced(
  { task, work, comparison }: BlameContext,
  edit: Difference,
  hasFreeName: boolean,
): Origin | undefined {
  // This edit copies a value of the user's, which is also right where it is.
  if (isPart(edit) && edit.adaptedFrom) return undefined;

  const { differences, isPending } = comparison;
  // Within one object, one of the two fields can have a default.
  const isMoved = (own: Difference): boolean =>
    isSameSubject(edit, own) && edit.type === 'field' && keyOf(edit) === keyOf(own)
      ? isMissing(edit) || isExtra(own)
      : isMissing(edit) && isExtra(own);
  const matches = differences.filter(
    (own) => (isPending(edit) || isMoved(own)) && isMisplaced(task, edit, own) && !isPending(own),
  );

  // A draft in a home directory is harmless, if the user has also put the file where a program may read it.
  const installed = matches.filter(({ host, subject }) => !host || !isScratchFile(task, host, subject, work.state));
  const candidates = installed.length > 0 ? installed : matches;
  const namesakes = candidates.filter(({ host, subject }) => host && baseNameOf(subject) === baseNameOf(edit.subject));

  // A file on another host may be only the draft that the user has copied.
  const actual = [...namesakes, ...candidates].find(({ host }) => host === edit.host) ?? namesakes[0] ?? candidates[0];
  const hasOtherName = actual && !edit.host && directoryOf(actual.subject) === directoryOf(edit.subject);

  // If the user has applied the wrong one of several given files, the right name would be the answer.
  if (hasOtherName && (hasFreeName || (!isPart(actual) && isInGivenFile(task, actual.subject)))) return undefined;
  return actual && traceMisplacement(work, actual);
}

export function traceOrigin(context: BlameContext, edit: Difference, hasFreeName: boolean): Origin {
  const { task, work, attempts, comparison } = context;
  const { reference, isPending } = comparison;
  const writers = listScriptWriters(reference, edit);
  const listVersions = (commands: ScriptStep[]): WorkStep[] =>
    attempts.listVersionsOf(addPreparation(task, reference, commands));

  // Only the last writer is meant to leave the final value, so an earlier one matters only if it failed.
  const versions = [
    ...listVersions(writers).filter((step) => attempts.unresolved.includes(step)),
    ...listVersions(writers.slice(-1)),
  ];
  const attempt = traceAttempts(work, [...attempts.listAimedAt(edit, hasFreeName), ...versions]);
  const failure = attempt && isMistake(attempt) ? attempt : undefined;
  if (isRestart(edit)) return failure ?? traceReconfiguration(context, edit) ?? untouched();

  const written = isPending(edit)
    ? undefined
    : traceWriter(work, edit, edit.type === 'file' || isAnswerFile(task, edit));

  // A default value is not the user's mistake if the command that was to replace it has failed.
  const isTyped = written?.kind === 'wrote' && (written.via || hasTyped(written.step, findOwnValue(edit)));
  const isOutdated =
    written?.step &&
    failure?.step &&
    work.steps.indexOf(failure.step) < work.steps.indexOf(written.step) &&
    attempts.isSuperseded(failure.step);
  return (
    traceMisplaced(context, edit, hasFreeName) ??
    (isTyped || isOutdated ? undefined : failure) ??
    written ??
    attempt ??
    untouched()
  );
}
