// Finds recurring mistakes by comparing an exam with earlier exams and lab attempts.
import { type ExamRecord, type MistakeCategory, classifyMistakes, type UserProgress } from '../../labs/index.ts';
import { formatTaskNumbers } from './advice.ts';

export interface MistakeReport {
  fault: MistakeCategory;
  /** One or two sentences, which may contain Markdown inline code. */
  text: string;
  /** The numbers of the affected tasks. */
  tasks: readonly number[];
  /** How often the mistake occurred in earlier exams and labs. */
  before: number;
}

/** A description and a tip for each kind of careless mistake. */
const carelessMistakes: Readonly<Record<string, readonly [string, string]>> = {
  namespace: [
    'An object was created in the wrong namespace',
    'Start each task with `kubectl config set-context --current --namespace NAME`.',
  ],
  machine: ['A change was made on the wrong host', 'Check the hostname in the prompt before you make a change.'],
  name: ['An object name was misspelled', 'Copy names from the task.'],
  file: ['A file had the wrong name or location', 'Copy paths from the task.'],
  unwritten: [
    'A required file was missing or empty',
    'Before you move on, check whether the task requires an output file.',
  ],
  anew: [
    'An object was recreated instead of updated',
    'Update objects in place with `kubectl edit`, `patch`, or `set`.',
  ],
  changed: [
    'A resource that had to remain unchanged was modified or deleted',
    'Make only the changes that the task requires.',
  ],
  reboot: [
    'A change did not persist across a reboot',
    'Save settings in a file under /etc, and enable services with `systemctl enable`.',
  ],
  allowed: [
    'More permissions were granted than required',
    'Use `kubectl auth can-i --as` to verify that other actions are denied.',
  ],
};

/** The topic of each check type that implies one. */
const checkTopics: Readonly<Record<string, string>> = {
  'check/authz': 'RBAC permissions',
  'check/probe': 'network connectivity',
  'check/dns': 'DNS resolution',
  'check/file': 'output files',
  'check/host': 'host configuration',
  'check/reboot': 'persistence across reboots',
  'check/history': 'conditions that must hold throughout a task',
};

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

function describeMistake(fault: MistakeCategory, tasks: readonly number[], before: number): string {
  const where = `${formatTaskNumbers(tasks).replace(/^T/, 't')}${before > 0 ? `, and ${times(before)} in earlier attempts` : ''}`;
  const [what, help] = carelessMistakes[fault] ?? [];
  return what ? `${what} (${where}). ${help}` : `You repeatedly lost points on ${checkTopics[fault]} (${where}).`;
}

/**
 * Lists an exam's mistakes, most frequent first. Careless mistakes are always reported; a failed check type is reported
 * only if it recurs.
 */
export function findMistakes(
  record: ExamRecord,
  { exams, attempts }: Pick<UserProgress, 'exams' | 'attempts'>,
): MistakeReport[] {
  const inExam = ({ tasks }: ExamRecord): { n: number; faults: readonly string[] }[] =>
    tasks.filter(({ opened }) => opened).map(({ n, results }) => ({ n, faults: classifyMistakes(results) }));
  const now = inExam(record);
  const earlier = [
    ...exams.filter(({ at }) => at < record.startedAt).flatMap(inExam),
    ...attempts.filter(({ at }) => at < record.startedAt),
  ].flatMap(({ faults = [] }) => faults);
  const found = [...Object.keys(carelessMistakes), ...Object.keys(checkTopics)].map((name) => {
    const fault = name as MistakeCategory;
    const tasks = now.filter(({ faults }) => faults.includes(fault)).map(({ n }) => n);
    return { fault, tasks, before: earlier.filter((one) => one === fault).length };
  });
  return found
    .filter(({ fault, tasks, before }) => tasks.length > 0 && (fault in carelessMistakes || tasks.length + before > 1))
    .sort((a, b) => b.tasks.length + b.before - a.tasks.length - a.before)
    .map((one) => ({ ...one, text: describeMistake(one.fault, one.tasks, one.before) }));
}
