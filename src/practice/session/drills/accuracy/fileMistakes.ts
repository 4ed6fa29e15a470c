// Finds the mistake in the files that a command line wrote. A file that no check reads is a draft.
import { diffArrays } from 'diff';
import type { ClusterState } from '#cluster/index.ts';
import type { FileAccess } from '#lib/effects.ts';
import { fileAt, writeFile } from '#linux/host/index.ts';
import { compareLines } from '../../../diagnosis/compare/values.ts';
import { findHost, maxComparedLength } from '../../../diagnosis/files.ts';
import { forkCluster } from '../../../diagnosis/scripts.ts';
import { listFileReaders } from '../../../runner/gradedFiles.ts';
import { isSamePath, isUserFile } from './steps.ts';
import { listFailedChecks, loadRightAnswer } from './trial.ts';
import type { AnswerStep, DrillMistake, DrillSlip, DrillTask, HostPath } from './types.ts';

export function readText(state: ClusterState, { host, path }: HostPath): string | undefined {
  const machine = findHost(state, host);
  const file = machine && fileAt(machine, path);
  return file?.directory ? undefined : file?.text;
}

const listReaders = (task: DrillTask, file: HostPath): string[] =>
  listFileReaders(task, loadRightAnswer(task).state, file);

/** The files of the right answer that a check reads, and those that configure a host. */
const listAnswerFiles = (task: DrillTask): HostPath[] =>
  loadRightAnswer(task).files.filter((file) => file.path.startsWith('/etc/') || listReaders(task, file).length > 0);

/** Words, and line breaks with their indentation. */
const splitWords = (text: string): string[] => `\n${text}`.match(/\n[ \t]*(?=\S)|\S+/g) ?? [];

const countEdits = (from: string, to: string): number =>
  diffArrays(splitWords(from), splitWords(to)).reduce(
    (sum, { added, removed, count }) => sum + (added || removed ? count : 0),
    0,
  );

/**
 * Whether a new file has some of the right values, in any order, and no others. Several rows of a table or a log that
 * were written at once are the output of a wrong query instead.
 */
function hasSomeValues(previous: string, text: string, right: string): boolean {
  const added = (text.startsWith(previous) ? text.slice(previous.length) : text).trim();
  if (added.includes('\n') && added.includes(' ')) return false;

  const words = text.trim().split(/\s+/);
  const wanted = right.trim().split(/\s+/);
  return words.length < wanted.length && words.every((word) => wanted.includes(word));
}

/** Output can be appended to a new file. In an existing one, each edit so far must be one that the right text needs. */
function isFirstHalf(original: string | undefined, text: string, right: string): boolean {
  if (!original) return right.startsWith(text) && text.endsWith('\n');
  const isComparable = text.length < maxComparedLength && Math.abs(text.length - right.length) < maxComparedLength / 10;
  return isComparable && countEdits(original, text) + countEdits(text, right) === countEdits(original, right);
}

/** A failed command has shown its error, and the shell's redirection is all that has emptied the file. */
const isEmptyAnswer = ({ effects: { error, programs } }: AnswerStep): boolean =>
  error === undefined && programs.some(({ argv }) => !['touch', 'ssh', 'sudo'].includes(argv[0] ?? ''));

function judgeAnswerFile(task: DrillTask, step: AnswerStep, file: HostPath): DrillMistake | undefined {
  const original = readText(task.start, file);
  const text = readText(step.after, file);
  const right = readText(loadRightAnswer(task).state, file) ?? '';
  const subject = file.path;
  if (text === undefined) {
    // A static Pod is restarted by moving its manifest away and back.
    const isMoved = step.files.some((other) => readText(step.after, other) === readText(step.before, file));
    return original === undefined || isMoved ? undefined : { kind: 'unwanted', subject, effect: 'deleted' };
  }

  if (text === original || text === right) return undefined;
  if (text.trim() === '') return isEmptyAnswer(step) ? { kind: 'empty', subject } : undefined;
  if (isFirstHalf(original, text, right)) return undefined;
  if (!original && hasSomeValues(readText(step.before, file) ?? '', text, right)) return undefined;

  // A value in the output of a command can be that of a Secret.
  if (!original) return { kind: 'value', subject };
  const isOwn = (line: string): boolean => !original.split('\n').includes(line);
  const hunk = compareLines(text, right).find(({ mine, reference }) => mine.some(isOwn) && reference.length > 0);
  return { kind: 'value', subject, found: hunk?.mine[0], expected: hunk?.reference[0] };
}

const directoryOf = ({ path }: HostPath): string => path.slice(0, path.lastIndexOf('/'));

/** Whether the text would earn points in the answer file. The length tells an answer from a long listing that contains it. */
function isAnswer(task: DrillTask, step: AnswerStep, text: string, answer: HostPath): boolean {
  const right = readText(loadRightAnswer(task).state, answer) ?? '';
  if (text.length > 2 * right.length + 2) return false;
  const cluster = forkCluster(step.after);
  const host = findHost(cluster.state, answer.host);
  if (host) writeFile(host, answer.path, text, { owner: 'candidate' });
  return listFailedChecks(task, cluster).length < step.failed.length;
}

function findMisplacedAnswer(
  task: DrillTask,
  step: AnswerStep,
  file: HostPath,
  answer: HostPath,
): DrillMistake | undefined {
  const text = readText(step.after, file);
  const subject = file.path;
  if (!text?.trim() || text === readText(task.start, file)) return undefined;

  // The name of a static Pod's manifest, or of a drop-in, is free.
  const isOnOtherHost =
    !isUserFile(file.path) &&
    directoryOf(file) === directoryOf(answer) &&
    listAnswerFiles(task).every(({ host }) => host !== file.host);
  if (file.path === answer.path || isOnOtherHost)
    return { kind: 'node', subject, found: file.host, expected: answer.host };
  if (!isUserFile(answer.path)) return undefined;

  const right = readText(loadRightAnswer(task).state, answer) ?? '';
  const isBegun =
    !readText(task.start, answer) && directoryOf(file) === directoryOf(answer) && isFirstHalf(undefined, text, right);
  const isMisplaced = isBegun || isAnswer(task, step, text, answer);
  return isMisplaced ? { kind: 'file', subject, found: file.path, expected: answer.path } : undefined;
}

/** `hasGained` is true if the line has satisfied a check, which a file in other words than the solution's can do. */
export function findFileMistake(task: DrillTask, step: AnswerStep, hasGained: boolean): DrillMistake | undefined {
  if (step.files.length === 0) return undefined;
  const answers = listAnswerFiles(task);
  const written = step.files.filter((file) => answers.some((answer) => isSamePath(answer, file)));
  const isAccepted = (file: HostPath): boolean =>
    hasGained && !listReaders(task, file).some((id) => step.failed.includes(id));
  const mistakes =
    written.length > 0
      ? written.map((file) => (isAccepted(file) ? undefined : judgeAnswerFile(task, step, file)))
      : step.files.flatMap((file) => answers.map((answer) => findMisplacedAnswer(task, step, file, answer)));
  return mistakes.find(Boolean);
}

/**
 * A wrong query, such as one without `-A`, can write the beginning of the right answer, and so look like unfinished
 * work. If `step` overwrites that output instead of appending to it, this returns the earlier query as a slip.
 */
export function findReplacedAnswer(
  task: DrillTask,
  step: AnswerStep,
  earlier: readonly AnswerStep[],
): DrillSlip | undefined {
  const { filesRead, filesWritten } = step.effects;
  const isAmong = (file: HostPath, files: readonly FileAccess[]): boolean =>
    files.some(({ host, path }) => host === file.host && path === file.path);
  for (const file of step.files.filter((each) => isAmong(each, filesWritten) && !isAmong(each, filesRead))) {
    const query = earlier.findLast(({ files }) => isAmong(file, files));
    const text = readText(step.before, file);
    if (!query?.effects.kubectl.length || !text?.trim() || readText(task.start, file)) continue;
    const isReplaced = text !== readText(step.after, file) && text !== readText(loadRightAnswer(task).state, file);
    if (isReplaced && isAmong(file, listAnswerFiles(task)))
      return { line: query.line, mistake: { kind: 'value', subject: file.path } };
  }
  return undefined;
}
