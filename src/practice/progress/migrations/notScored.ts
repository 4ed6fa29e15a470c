// Marks the protective checks of saved exams that held but earned no points. They had a finding instead of `notScored`.
import type { CheckResult } from '../../labs/score.ts';
import type { UserProgress } from '../progress.ts';

const notScoredFinding = 'counts only together with another check that passes';

const markResult = (result: CheckResult): CheckResult =>
  result.findings[0]?.found === notScoredFinding ? { ...result, notScored: true, findings: [] } : result;

export const markNotScored = (progress: UserProgress): UserProgress => ({
  ...progress,
  exams: progress.exams.map((exam) => ({
    ...exam,
    tasks: exam.tasks.map((task) => ({ ...task, results: task.results.map(markResult) })),
  })),
});
