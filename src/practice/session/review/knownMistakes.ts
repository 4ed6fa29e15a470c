// Compares the findings of an attempt with those of the lab's `wrong` scripts, to recognize a known mistake.
import { WorkBudget } from '#lib/sim/index.ts';
import { type Finding, isQuickCheck, type Lab } from '../../labs/index.ts';
import type { RecordedAttempt } from './grading.ts';

export type GradedCheck = { id: string; findings: readonly Pick<Finding, 'expected' | 'found'>[] };

/** What remains is graded by the next check, because the grades are cached. */
const maxWorkOfCheck = 1_000_000;

/** From the cheapest to the slowest. Traffic is compared only if the state does not decide. */
const stages = ['state', 'time', 'traffic'] as const;

const stageOf = (check: Lab['checks'][number]): (typeof stages)[number] =>
  isQuickCheck(check) ? 'state' : ['probe', 'dns'].includes(check.kind) ? 'traffic' : 'time';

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
export function findLikelyMistake(
  attempt: RecordedAttempt,
  results: readonly GradedCheck[],
  maxWork = maxWorkOfCheck,
): string | undefined {
  const { lab } = attempt;
  if (lab.domain === 'troubleshooting' || !attempt.hasChanges) return undefined;
  const budget = new WorkBudget(maxWork);
  // The untouched lab competes, because a mistake that has its findings cannot be told from work that is not done yet.
  let candidates: { description?: string; script: string }[] = [...describeScripts(lab.wrong), { script: '' }];
  let hasFailures = false;
  for (const stage of stages) {
    const checkIds = lab.checks.filter((check) => stageOf(check) === stage).map(({ id }) => id);
    if (checkIds.length === 0 || (stage === 'traffic' && hasFailures && candidates.length === 1)) continue;
    const own = summarizeFailures(results.filter(({ id }) => checkIds.includes(id)));
    hasFailures ||= own !== '';
    const matching: typeof candidates = [];
    for (const candidate of candidates) {
      if (candidate.description === undefined && matching.length === 0) return undefined;
      const target = { index: 0, script: candidate.script, checkIds };
      const grade = budget.isSpent ? attempt.gradeOf(target) : attempt.computeGrade(target);
      if (!grade) return undefined;
      if (summarizeFailures(grade.checks) === own) matching.push(candidate);
    }
    candidates = matching;
  }
  return candidates.length === 1 ? candidates[0]?.description : undefined;
}
