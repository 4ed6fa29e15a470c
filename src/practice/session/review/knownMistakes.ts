// Compares the findings of an attempt with those of the lab's `wrong` scripts, to recognize a known mistake.
import { WorkBudget } from '#lib/sim/index.ts';
import { type Finding, isQuickCheck, type Lab } from '../../labs/index.ts';
import type { RecordedAttempt } from './grading.ts';

type GradedCheck = { id: string; findings: readonly Pick<Finding, 'expected' | 'found'>[] };

/** About a second. What remains is graded by the next check, because the grades are cached. */
const maxWork = 1_500_000;

/** The parts of a finding that differ between two runs of the same commands. */
const incidentalText =
  /-[bcdfghjklmnpqrstvwxz2456789]{5,10}\b|pvc-[\da-f-]{36}|\b10\.\d+\.\d+\.\d+|\d\d:\d\d:\d\d|\d+ m(s|illiseconds)\b|restarts: \d+/g;

/** Separates the comment at the start of each script from its commands. Omits scripts that are not for learners. */
export const describeScripts = (scripts: Lab['wrong']): { description: string; script: string }[] =>
  Object.values(scripts).flatMap((text) => {
    const [, comment, script = ''] = /^((?:#[^\n]*\n)+)(.*)$/s.exec(text.replace(/^#!.*\n/, '')) ?? [];
    if (!comment || comment.startsWith('# Proof only:')) return [];
    return [{ description: comment.replace(/(^#|\n#?| )+/g, ' ').trim(), script }];
  });

/**
 * Equal for two results that fail the same conditions with the same values. The conditions alone are not enough, because
 * most can fail in ways that no script describes.
 */
export const summarizeFailures = (checks: readonly GradedCheck[]): string =>
  checks
    .flatMap(({ id, findings }) => findings.map(({ expected, found }) => `${id}: ${expected}: ${found}`))
    .join('\n')
    .replace(incidentalText, '');

/**
 * Returns the sentence of the only known mistake that has these results. In troubleshooting, it could name the cause, so
 * there is none.
 */
export function findLikelyMistake(attempt: RecordedAttempt, results: readonly GradedCheck[]): string | undefined {
  const { lab } = attempt;
  if (lab.domain === 'troubleshooting' || !attempt.hasChanges) return undefined;
  const budget = new WorkBudget(maxWork);
  const stages = [lab.checks.filter(isQuickCheck), lab.checks.filter((check) => !isQuickCheck(check))]
    .map((checks) => checks.map(({ id }) => id))
    .filter((ids) => ids.length > 0);
  let isUndecided = false;
  const matches = (script: string): boolean =>
    stages.every((checkIds) => {
      const target = { index: 0, script, checkIds };
      const grade = budget.isSpent ? attempt.gradeOf(target) : attempt.computeGrade(target);
      isUndecided ||= grade === undefined;
      const own = results.filter(({ id }) => checkIds.includes(id));
      return grade !== undefined && summarizeFailures(grade.checks) === summarizeFailures(own);
    });
  const [match, ...others] = describeScripts(lab.wrong).filter(({ script }) => matches(script));
  // A mistake that has the findings of the untouched lab cannot be told from work that has not been done.
  return match && others.length === 0 && !matches('') && !isUndecided ? match.description : undefined;
}
