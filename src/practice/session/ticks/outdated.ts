// Decides whether a check or a hint still applies after the user has changed something.
import type { Diagnosis } from '../../diagnosis/types.ts';
import { type CheckResult, checkStatusOf, isCrossed, type LabScore, sortFailures } from '../../labs/index.ts';
import type { Hint } from '../hints/types.ts';
import type { WorkChanges } from './changes.ts';

export interface GradedWork {
  score: LabScore;
  /** Undefined if the attempt is not recorded. */
  changes: WorkChanges | undefined;
}

const findResult = ({ score }: GradedWork, { id }: CheckResult): CheckResult | undefined =>
  score.results.find((result) => result.id === id);

const holds = (result: CheckResult | undefined): boolean => result !== undefined && checkStatusOf(result) !== 'failed';

/** Compares only what may be displayed, or else help that closes would point to a hidden fault. */
function differs(result: CheckResult, shown: GradedWork, latest: GradedWork): boolean {
  const other = findResult(latest, result);
  if (!other || holds(result) !== holds(other)) return true;
  // Time alone changes names and counts in the findings.
  if (shown.changes?.version === latest.changes?.version) return false;

  const concealment = shown.score.concealed?.[result.id];
  const describe = ({ findings, symptom, after }: CheckResult): string => {
    const stated = concealment ? [concealment === 'symptom' ? symptom : undefined] : findings;
    return JSON.stringify([after, stated.map((finding) => [finding?.expected, finding?.found])]);
  };
  return describe(result) !== describe(other);
}

/** Help is about the first crossed item. In a task without items, it is about all failed checks. */
function listLeadingFailures({ score }: GradedWork): CheckResult[] {
  const failed = sortFailures(score.results.filter(isCrossed));
  return failed.filter(({ items }) => items?.[0] === failed[0]?.items?.[0]);
}

function hasItemChanged(shown: GradedWork, latest: GradedWork, diagnosis: Diagnosis | undefined): boolean {
  const leading = listLeadingFailures(shown);
  if (leading.some((result) => differs(result, shown, latest))) return true;
  if (!diagnosis) return false;

  const { subjects, others, slip } = diagnosis;
  const written = latest.changes?.subjects.slice(shown.changes?.subjects.length).flat() ?? [];
  const isEdited = subjects.some((subject) => written.includes(subject));
  // A check of behavior finds the same for any wrong value, whereas the diagnosis has quoted that value.
  if (isEdited && leading.some(({ kind, awaited }) => kind !== 'object' || awaited)) return true;

  // The diagnosis can be about a later item. Only a slip names its check.
  const changed = shown.score.results.filter((result) => differs(result, shown, latest));
  const mayConcern = ({ id }: CheckResult): boolean =>
    slip?.check ? slip.check === id : isEdited || subjects.length === 0;
  return changed.some((result) => others > 0 || mayConcern(result));
}

/** Returns the check without the failures that were fixed since, or undefined if the rest is no longer true. */
export function updateCheck(
  shown: GradedWork,
  latest: GradedWork,
  diagnosis: Diagnosis | undefined,
): LabScore | undefined {
  if (hasItemChanged(shown, latest, diagnosis)) return undefined;

  const { results } = shown.score;
  if (results.some((result) => !holds(findResult(latest, result)) && differs(result, shown, latest))) return undefined;

  return { ...shown.score, results: results.map((result) => [findResult(latest, result)].find(holds) ?? result) };
}

export interface ShownHint {
  hint: Hint;
  diagnosis: Diagnosis | undefined;
  keepsSecret: boolean;
}

/** Instructions apply until their work is done, whatever happens on the way. Other hints describe one state. */
export function isHintOutdated(
  { hint, diagnosis, keepsSecret }: ShownHint,
  shown: GradedWork,
  latest: GradedWork,
): boolean {
  const failed = shown.score.results.filter((result) => !holds(result));
  // The check of the safeguards has no result while it holds.
  const isFixed = ({ id }: CheckResult): boolean => latest.score.results.every((each) => each.id !== id || holds(each));
  const commands = hint.repair?.filter(({ command }) => command) ?? [];
  if (commands.length > 1) return listLeadingFailures(shown).some(isFixed);

  const { checks } = hint;
  if (checks) {
    const open = failed.filter(({ id }) => checks.length === 0 || checks.includes(id));
    return open.length > 0 ? open.every(isFixed) : latest.score.passed && !shown.score.passed;
  }

  const isConcealed = keepsSecret && !diagnosis && !hint.revealsFault && hint.topic !== 'repair';
  const concealed = Object.fromEntries(isConcealed ? failed.map(({ id }) => [id, 'symptom' as const]) : []);
  return hasItemChanged({ ...shown, score: { ...shown.score, concealed } }, latest, diagnosis);
}
