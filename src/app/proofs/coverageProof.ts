// Proves that each check fails in at least one run. A check that never fails may be unable to detect its mistake.
import type { ProofRun, ProofRuns } from './runs.ts';
import { ensureScriptRun, type LabProofResult, type ProofOptions, scriptsOf } from './scriptProof.ts';
import { generateWidenedRuns } from './widening/index.ts';

/**
 * These kinds only compare with the starting state. Every other kind has conditions or samples that its author can get
 * wrong, even if it protects something.
 */
const isPurelyProtective = ({ kind }: { kind: string }): boolean => kind === 'unchanged' || kind === 'safeguards';

/** Yields the runs that must lose points, and creates each missing one only when it is reached. */
function* generateIncorrectRuns(runs: ProofRuns, options: ProofOptions): Generator<ProofRun> {
  for (const script of scriptsOf(runs.lab))
    if (script.kind === 'untouched' || script.kind === 'wrong') yield ensureScriptRun(runs, script, options);
  yield* generateWidenedRuns(runs, options);
}

export function proveCoverage(runs: ProofRuns, options: ProofOptions): LabProofResult[] {
  const known = [...runs.byName.values()];
  let uncovered = runs.lab.checks.filter(
    (check) => !isPurelyProtective(check) && !known.some((run) => run.hasFailed(check.id)),
  );
  if (uncovered.length > 0)
    for (const run of generateIncorrectRuns(runs, options)) {
      const failed = run.listFailures(uncovered);
      uncovered = uncovered.filter((check) => !failed.includes(check));
      if (uncovered.length === 0) break;
    }
  const expected = 'each check can fail';
  const details = uncovered.map(({ id }) => `the check "${id}" never fails; add a wrong answer that it detects`);
  return [{ name: 'coverage', isAdvisory: true, passed: details.length === 0, note: expected, expected, details }];
}
