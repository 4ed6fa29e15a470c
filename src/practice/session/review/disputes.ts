// Withdraws and restores results that the user thinks are wrong, and collects the facts for a bug report.
import type { Instant } from '#lib/sim/index.ts';
import type { Lab } from '../../labs/index.ts';
import type { LabAttempt, TaskRecord, UserProgress } from '../../progress/index.ts';
import type { AttemptHeader, RecordedScore } from '../../review/record.ts';
import { refuseHelp } from '../labs/enter.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import type { RecordedAttempt } from './grading.ts';
import { listHeaders, openRecord } from './records.ts';
import { createSecretMask, listUserChanges, type UserChanges } from './userChanges.ts';

/** An attempt, or an exam task. Its record may have been deleted, and a lab on a real cluster has none. */
export interface DisputedAttempt {
  lab: string;
  /** The attempt's number in `cka-lab review list`. */
  record: number | undefined;
  kind: 'test' | 'exam' | 'practice';
  /** Undefined if the attempt has no result. */
  points: number | undefined;
  isWithdrawn: boolean;
  /** Identifies the results: the exam and its task, or the start times of a test and the practice that continued it. */
  exam?: { startedAt: Instant; task: number; seed: number; id: string };
  starts: readonly Instant[];
}

export interface DisputeReport extends DisputedAttempt {
  /** Undefined if the record is not available. */
  task?: { title: string; text: string; kubernetes: Lab['kubernetes'] };
  commands: readonly { host: string | undefined; line: string; status: number | undefined }[];
  checks: RecordedScore['results'];
  /** Undefined if the states were not saved. */
  changes?: UserChanges | undefined;
}

function listResults(
  { attempts, exams, finalChecks = [] }: UserProgress,
  target: DisputedAttempt,
): (LabAttempt | TaskRecord)[] {
  const { lab, exam, starts } = target;
  if (!exam)
    return [...attempts, ...finalChecks].filter((attempt) => attempt.lab === lab && starts.includes(attempt.startedAt));
  return exams.flatMap(({ startedAt, tasks }) =>
    tasks.filter(({ n }) => startedAt === exam.startedAt && n === exam.task),
  );
}

/** A record starts just before its attempt, and ends when the next one starts. */
function findRecord(headers: readonly AttemptHeader[], { lab, startedAt, real }: LabAttempt): number | undefined {
  const header = headers.findLast((one) => one.startedAt <= startedAt && one.lab === lab);
  const isEnded = headers.some((one) => header && one.id > header.id && one.startedAt < startedAt);
  return header?.exam || header?.retryOf || real || isEnded ? undefined : header?.id;
}

/** Oldest first. */
function listAttempts(
  { attempts, exams, finalChecks = [] }: UserProgress,
  headers: readonly AttemptHeader[],
): DisputedAttempt[] {
  const found = new Map<number | object, DisputedAttempt & { at: Instant }>();
  for (const { id, lab, startedAt } of headers)
    found.set(id, {
      lab,
      record: id,
      kind: 'practice',
      points: undefined,
      isWithdrawn: false,
      starts: [],
      at: startedAt,
    });
  for (const attempt of [...attempts, ...finalChecks].sort((a, b) => a.startedAt - b.startedAt)) {
    const { lab, mode = 'practice', startedAt, withdrawn = false } = attempt;
    const record = findRecord(headers, attempt);
    const known = record === undefined ? undefined : found.get(record);
    const points = attempt.unchecked ? undefined : attempt.points;
    if (known && known.starts.length > 0) known.starts = [...known.starts, startedAt];
    else
      found.set(record ?? attempt, {
        lab,
        record,
        kind: mode,
        points,
        isWithdrawn: withdrawn,
        starts: [startedAt],
        at: startedAt,
      });
  }
  for (const { exam: id, seed, startedAt, tasks } of exams)
    for (const task of tasks) {
      const { lab, n, points, withdrawn = false } = task;
      const header = headers.find(({ exam }) => exam?.startedAt === startedAt && exam.task === n);
      const exam = { id, seed, startedAt, task: n };
      const at = header?.startedAt ?? startedAt;
      found.set(header?.id ?? task, {
        lab,
        record: header?.id,
        kind: 'exam',
        points,
        isWithdrawn: withdrawn,
        starts: [],
        exam,
        at,
      });
    }
  return [...found.values()].sort((a, b) => a.at - b.at);
}

export class Disputes {
  constructor(private readonly store: SessionStore) {}

  /**
   * `name` is the number of a record, or a lab ID for its latest result. Defaults to the latest result. With `isUndo`,
   * only withdrawn results are considered.
   */
  find(name?: string, isUndo = false): DisputedAttempt {
    refuseHelp(this.store, 'dispute');
    const progress = this.store.readProgress();
    const all = listAttempts(progress, listHeaders(this.store));
    const named = all.filter(({ record, lab }) => name === undefined || String(record) === name || lab === name);
    if (named.length === 0)
      throw new SessionError(
        name === undefined
          ? 'There is no attempt to dispute yet.'
          : `Attempt ${JSON.stringify(name)} not found. Run \`cka-lab review list\` to list the recorded attempts.`,
      );

    const disputedAt = (one: DisputedAttempt): Instant => listResults(progress, one)[0]?.disputedAt ?? 0;
    const found = isUndo
      ? named
          .filter(({ isWithdrawn }) => isWithdrawn)
          .sort((a, b) => disputedAt(a) - disputedAt(b))
          .at(-1)
      : (named.findLast(({ kind }) => name !== undefined && kind !== 'practice') ??
        named.findLast(({ points }) => points !== undefined) ??
        named.at(-1));
    if (found) return found;

    throw new SessionError(name === undefined ? 'No result is withdrawn.' : `The result of ${name} is not withdrawn.`);
  }

  setWithdrawn(target: DisputedAttempt, isWithdrawn: boolean): void {
    this.store.changeProgress((draft) => {
      for (const result of listResults(draft, target)) {
        result.disputedAt = Math.max(this.store.now(), (result.disputedAt ?? 0) + 1);
        if (isWithdrawn) result.withdrawn = true;
        else delete result.withdrawn;
      }
    });
  }

  /** The report has no output of commands, and no values of Secrets. */
  buildReport(target: DisputedAttempt): DisputeReport {
    const [result] = listResults(this.store.readProgress(), target);
    const saved = result && 'results' in result ? result.results : undefined;
    const attempt = openRecord(this.store, target.record);
    if (!attempt) return { ...target, commands: [], checks: saved ?? [] };

    const { lab, timeline } = attempt;
    const checks = timeline.events.flatMap((event) => (event.type === 'check' && event.score ? [event] : []));
    const submission = checks.find(({ score }) => score?.mode === 'test');
    const steps = timeline.steps.filter(
      ({ kind, isContinued, at }) => kind !== 'files' && !isContinued && at <= (submission?.at ?? at),
    );
    const mask = createSecretMask(attempt);
    const results = saved ?? (submission ?? checks.at(-1))?.score?.results ?? (result ? gradeLastState(attempt) : []);
    return {
      ...target,
      task: { title: lab.title, text: lab.task, kubernetes: lab.kubernetes },
      commands: steps.map(({ host, line, end, effects }) => ({
        host,
        line: mask.maskCommand(line, effects),
        status: end?.status,
      })),
      checks: results.map((check) => ({
        ...check,
        findings: check.findings.map(({ expected, found }) => ({
          expected: mask.maskText(expected),
          found: mask.maskText(found),
        })),
      })),
      changes: listUserChanges(attempt, timeline.steps.filter(({ at }) => at <= (submission?.at ?? at)).length, mask),
    };
  }
}

/** For the records of earlier releases, whose checks have no findings. */
function gradeLastState(attempt: RecordedAttempt): RecordedScore['results'] {
  const grades = attempt.computeGrade({ index: attempt.checkpoints.length - 1 })?.checks ?? [];
  return attempt.lab.checks.flatMap(({ id, title, weight }) => {
    const grade = grades.find((one) => one.id === id);
    return grade ? [{ title, weight, points: grade.holds ? weight : 0, findings: grade.findings }] : [];
  });
}
