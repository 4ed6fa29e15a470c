// Derives advice from an exam's statistics: where points and time were lost, and how much time went unused.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import { domains } from '../../labs/index.ts';
import { addTaskPoints, roundToTenth, type TaskWithPoints } from '../../progress/examPoints.ts';
import { type ExamRecord, isTopicExam, type TaskRecord, wasAttempted } from '../../progress/index.ts';
import { ranOutOfTime } from '../../progress/study/index.ts';

const minutes = (milliseconds: number): string => {
  const count = Math.round(milliseconds / 60_000);
  return count === 1 ? '1 minute' : `${count} minutes`;
};

/** Formats a list of task numbers, or only the count if there are more than eight. */
export function formatTaskNumbers(numbers: readonly number[]): string {
  if (numbers.length > 8) return `${numbers.length} tasks`;
  return `${numbers.length === 1 ? 'Task' : 'Tasks'} ${joinWithAnd(numbers.map(String))}`;
}

/** The kind of a text and its figures, from which it can be translated. */
export type ReportCause = Readonly<{ kind: string } & Record<string, string | number>>;

interface ExamAdvice {
  text: string;
  cause: ReportCause;
}

interface ExamWithPoints extends ExamRecord {
  tasks: readonly TaskWithPoints[];
}

type Advice = (record: ExamWithPoints) => ExamAdvice | undefined;

const advise = (cause: ReportCause, text: string): ExamAdvice => ({ cause, text });
const toMinutes = (milliseconds: number): number => Math.round(milliseconds / 60_000);
const listNumbers = (tasks: readonly TaskRecord[]): string =>
  tasks
    .map(({ n }) => n)
    .sort((a, b) => a - b)
    .join(', ');

const numbersOf = (tasks: readonly TaskRecord[]): string =>
  formatTaskNumbers(tasks.map(({ n }) => n).sort((a, b) => a - b));
const were = (tasks: readonly TaskRecord[]): string => (tasks.length === 1 ? 'was' : 'were');
const overtime = ({ time, minutes: target }: TaskRecord): number => time - target * 60_000;

/** Applies if the tasks that time did not allow were worth more than all mistakes together. */
const outOfTime: Advice = (record) => {
  const lostIn = (tasks: readonly TaskWithPoints[]): number =>
    roundToTenth(tasks.reduce((sum, task) => sum + task.weight - task.earned, 0));
  const unreached = lostIn(record.tasks.filter((task) => !wasAttempted(task)));
  const other = lostIn(record.tasks.filter(wasAttempted));
  if (!ranOutOfTime(record) || unreached <= other) return undefined;
  return advise(
    { kind: 'out-of-time', unreached, other },
    `Speed cost you the most: ${unreached} points in tasks that you had no time for, and ${other} in the others. Drills build speed.`,
  );
};

const lostMost: Advice = ({ tasks }) => {
  const sums = [...new Set(tasks.map(({ domain }) => domain))].map((domain) => {
    const own = tasks.filter((task) => task.domain === domain);
    const weight = own.reduce((sum, task) => sum + task.weight, 0);
    return { domain, weight, lost: weight - own.reduce((sum, task) => sum + task.earned, 0) };
  });
  const [first, second] = sums.sort((a, b) => b.lost - a.lost);
  return first && second && first.lost > second.lost
    ? advise(
        { kind: 'lost-most', domain: first.domain, lost: roundToTenth(first.lost), weight: first.weight },
        `You lost the most points in ${domains[first.domain]}: ${roundToTenth(first.lost)} of ${first.weight}.`,
      )
    : undefined;
};

const perfectScore: Advice = (record) => {
  const left = timeLeft(record);
  return record.score === 100
    ? advise({ kind: 'perfect-score' }, `You earned full points on every task${left && `, with ${left}`}.`)
    : undefined;
};

/** Reports tasks that ran well over their target time. Skipped for a perfect score. */
const tookTooLong: Advice = ({ tasks, duration, score }) => {
  const over = tasks.filter((task) => overtime(task) > task.minutes * 30_000).sort((a, b) => overtime(b) - overtime(a));
  const [worst] = over;
  if (!worst) return undefined;

  const lost = over.reduce((sum, task) => sum + overtime(task), 0);
  if (score === 100 || lost < duration * 0.05) return undefined;

  const it = `${minutes(worst.time)} (target: ${worst.minutes}) and earned ${worst.earned} of ${worst.weight} points`;
  const what =
    over.length === 1
      ? `Task ${worst.n} took ${it}`
      : `${numbersOf(over)} ran over their target times by ${minutes(lost)} in total. Task ${worst.n} took ${it}`;
  const figures = { n: worst.n, time: toMinutes(worst.time), target: worst.minutes, weight: worst.weight };
  const earned = worst.earned;
  const cause = { kind: 'took-too-long', tasks: listNumbers(over), minutes: toMinutes(lost), earned, ...figures };
  return advise(cause, `${what}. When a task reaches its target time, flag it and move on.`);
};

/**
 * Reports time spent on tasks that earned no points. Requires at least two, since a single slow task is reported
 * elsewhere.
 */
const wastedTime: Advice = ({ tasks, duration }) => {
  const unscored = tasks.filter((task) => wasAttempted(task) && task.points === 0);
  const time = unscored.reduce((sum, task) => sum + task.time, 0);
  return unscored.length < 2 || time < duration * 0.1
    ? undefined
    : advise(
        { kind: 'wasted-time', tasks: listNumbers(unscored), minutes: toMinutes(time) },
        `${numbersOf(unscored)} took ${minutes(time)} and earned no points.`,
      );
};

/** Formats the unused time. Returns an empty string if it is at most 10% of the duration. */
const timeLeft = ({ duration, time }: ExamRecord): string =>
  duration - time > duration * 0.1 ? `${minutes(duration - time)} remaining` : '';

const neverOpened: Advice = (record) => {
  const never = record.tasks.filter(({ opened }) => !opened);
  if (never.length === 0) return undefined;
  const weight = never.reduce((sum, task) => sum + task.weight, 0);
  const left = timeLeft(record);
  return advise(
    { kind: 'never-opened', tasks: listNumbers(never), weight },
    `${numbersOf(never)} ${were(never)} never opened (${weight} points).${left && ` You finished with ${left}.`} Read every task in the first quarter of the exam, and start with the short tasks that are worth the most points.`,
  );
};

const pace: Advice = ({ exam, tasks, duration, pass }) => {
  const used = tasks.reduce((sum, { time }) => sum + time, 0);
  const earned = tasks.reduce((sum, task) => sum + task.earned, 0);
  if (used === 0 || earned === 0 || isTopicExam({ exam })) return undefined;
  const average = formatMinutesSeconds(used / earned);
  const needed = formatMinutesSeconds(duration / pass);
  return advise(
    { kind: 'pace', average, needed, pass, minutes: toMinutes(duration) },
    `You averaged ${average} per point. To earn ${pass} points in ${minutes(duration)}, you need to average ${needed} or less.`,
  );
};

const endedEarly: Advice = (record) => {
  const left = timeLeft(record);
  if (record.score === 100 || !left || record.tasks.some(({ opened }) => !opened)) return undefined;
  return advise(
    { kind: 'ended-early', minutes: toMinutes(record.duration - record.time) },
    `You finished with ${left}. Use any spare time to reread each task and verify your work.`,
  );
};

const doneButIncorrect: Advice = ({ tasks }) => {
  const wrong = tasks.filter((task) => wasAttempted(task) && task.answered && task.points < 100);
  return wrong.length === 0
    ? undefined
    : advise(
        { kind: 'done-but-incorrect', tasks: listNumbers(wrong) },
        `${numbersOf(wrong)} ${were(wrong)} marked as answered but lost points. Verify your work with kubectl before you mark a task as answered.`,
      );
};

/** Replaces all other advice when the exam was barely attempted. */
const barelyAttempted: Advice = ({ tasks, time, duration }) => {
  const opened = tasks.filter((task) => task.opened).length;
  if (time > duration * 0.05 || opened > tasks.length / 4) return undefined;
  return advise(
    { kind: 'barely-attempted', opened, total: tasks.length },
    `You finished the exam after ${time < 60_000 ? 'less than a minute' : minutes(time)} and opened ${opened === 0 ? 'no tasks' : `${opened} of ${tasks.length} tasks`}, so there is not enough data to analyze.`,
  );
};

/** Returns all advice that applies to a finished exam. */
export function buildExamAdvice(saved: ExamRecord): ExamAdvice[] {
  const record = { ...saved, tasks: addTaskPoints(saved.tasks) };
  const mainLoss: Advice = outOfTime(record) ? outOfTime : lostMost;
  const whole = [perfectScore, mainLoss, tookTooLong, wastedTime, neverOpened, pace, endedEarly, doneButIncorrect];
  return (barelyAttempted(record) ? [barelyAttempted] : whole).flatMap((advice) => advice(record) ?? []);
}

/** Formats a duration as minutes and seconds, such as `1:20`. */
const formatMinutesSeconds = (milliseconds: number): string => {
  const seconds = Math.round(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
};
