// Compares what the last exam's report and the reviews of its tasks blame with `progress --json`.
import type { AttemptReview } from '#practice/review/types.ts';
import type { ExamReport } from '#practice/session/index.ts';
import { rulesOf } from '#practice/session/labs/attemptKinds.ts';
import type { ProgressView } from '#practice/session/progressView.ts';
import type { Computer } from './computer.ts';

/** The user cannot have corrected these, so a review has them only from the diagnosis. */
const lastingKinds = ['name', 'file', 'unverified'];

export async function listFalseBlame(computer: Computer): Promise<string[]> {
  const { session } = computer;
  const open = session.current();
  if (session.exam.isRunning || (open && rulesOf(open).isGraded) || session.exam.reports().length === 0) return [];

  const read = async (...args: string[]) => JSON.parse((await computer.run(...args, '--json')).output);
  const { faults, startedAt, at }: ExamReport = await read('exam', 'report');
  const { exams, attempts, losses }: ProgressView = await read('progress');
  const { tasks } = exams[0]!;
  const hasSlip = (n: number, kind: string): boolean =>
    tasks.some((task) => task.n === n && task.slips?.some((slip) => slip.kind === kind));
  const isRetested = attempts.some((one) => one.mode === 'test' && one.at > at);

  const blamed = faults.flatMap(({ fault, skill, tasks: numbers }) => {
    if (skill) return isRetested || losses.some(({ skills }) => skills.includes(skill.id)) ? [] : skill.id;
    return numbers.filter((n) => fault !== 'machine' && !hasSlip(n, fault)).map((n) => `${fault} in task ${n}`);
  });

  for (const { n, changed, points } of tasks) {
    const id = changed && points < 100 ? session.reviews.findExamTask(startedAt, n) : undefined;
    const review: AttemptReview | undefined = id === undefined ? undefined : await read('review', String(id));
    for (const { kind } of review?.slips ?? [])
      if (lastingKinds.includes(kind) && !hasSlip(n, kind)) blamed.push(`${kind} in the review of task ${n}`);
  }
  return blamed.map((what) => `${what} is blamed, but is not in the progress`);
}
