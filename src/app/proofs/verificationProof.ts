// Proves that the solution's Verify step prints something different after each wrong answer.
import type { CheckSpec } from '#practice/labs/checks/kind.ts';
import { protects } from '#practice/labs/grade.ts';
import { findRevealingCommands, runVerification } from '#practice/walkthrough/verification.ts';
import type { ProofRun, ProofRuns } from './runs.ts';
import { isScriptExempt, reportUnneededExemptions } from './scriptExemptions.ts';
import {
  ensureScriptRun,
  type LabProofResult,
  type ProofOptions,
  quickChecksOf,
  scriptsOf,
  solutionOf,
} from './scriptProof.ts';

/** Checks of permissions and traffic also grade whether the answer itself allows too much, which a candidate must verify. */
const gradesConstraint = (check: CheckSpec): boolean => protects(check) && !['authz', 'probe'].includes(check.kind);

/** False if the answer breaks a "Do not", or if only its history is wrong. Grades slow checks only if it must. */
function isVerifiable(run: ProofRun, checks: readonly CheckSpec[]): boolean {
  const failsAny = (some: readonly CheckSpec[]): boolean =>
    run.listFailures(quickChecksOf(some)).length > 0 || run.listFailures(some).length > 0;
  if (failsAny(checks.filter(gradesConstraint))) return false;
  const history = checks.filter(({ kind }) => kind === 'history');
  return !failsAny(history) || failsAny(checks.filter((check) => !history.includes(check)));
}

interface VerificationSurvey {
  /** The commands that do not print what their patterns expect when they run again after the solution. */
  unrepeatable: string[];
  /** For each wrong answer within the proof's scope, the positions of the commands that reveal it. */
  revealing: Map<string, number[]>;
}

function compareAnswers(runs: ProofRuns, options: ProofOptions): VerificationSurvey {
  const { lab } = runs;
  const right = runVerification(lab, ensureScriptRun(runs, solutionOf(lab), options).cluster.state);
  const revealing = new Map<string, number[]>();
  for (const script of scriptsOf(lab)) {
    if (script.kind !== 'wrong' || right.length === 0) continue;
    const run = ensureScriptRun(runs, script, options);
    if (isVerifiable(run, lab.checks))
      revealing.set(script.name, findRevealingCommands(lab, right, runVerification(lab, run.cluster.state)));
  }
  const unexpected = right.filter(({ isAsExpected }) => !isAsExpected);
  return { revealing, unrepeatable: unexpected.flatMap(({ lines }) => lines.at(-1)?.command ?? []) };
}

const surveys = new WeakMap<ProofRuns, VerificationSurvey>();

export function surveyVerification(runs: ProofRuns, options: ProofOptions): VerificationSurvey {
  return surveys.getOrInsertComputed(runs, () => compareAnswers(runs, options));
}

export function* proveVerification(runs: ProofRuns, options: ProofOptions): Generator<LabProofResult> {
  const { lab } = runs;
  const { revealing, unrepeatable } = surveyVerification(runs, options);
  const missed = [...revealing].flatMap(([name, commands]) => (commands.length === 0 ? name : []));
  const details = [
    ...unrepeatable.map((command) => `"${command}" does not print the expected lines when it runs again`),
    ...missed
      .filter((name) => !isScriptExempt(lab, 'verification', name))
      .map((name) => `the Verify step prints the same after ${name} as after the solution`),
  ];
  const expected = 'the Verify step reveals each mistake';
  if (revealing.size > 0)
    yield { name: 'verification', isAdvisory: true, passed: details.length === 0, note: expected, expected, details };
  yield* reportUnneededExemptions(lab, 'verification', missed);
}
