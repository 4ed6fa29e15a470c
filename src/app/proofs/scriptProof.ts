// Runs one of a lab's scripts in simulated time, and compares its score with the one that such a script must get.

import { recordFileNotices } from '#cluster/fileNotices.ts';
import { listNotices } from '#cluster/notices.ts';
import { checkStatusOf, isQuickCheck, type Lab, type LabScore } from '#practice/labs/index.ts';
import type { BrokenItem } from '#practice/labs/lab.ts';
import { EndlessWait } from '#practice/terminal/scripts/driver.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { listImageProblems } from './imageProof.ts';
import { listLabelMismatches } from './labelProof.ts';
import type { ProofRun, ProofRuns } from './runs.ts';

/** The result of running and grading one of a lab's scripts, or of a generated proof. */
export interface LabProofResult {
  /**
   * `untouched`, `solution.sh`, `also/patch.sh` or `wrong/other.sh`, followed by the number of the value set if there
   * are several.
   */
  name: string;
  /** Undefined if the error is in the setup, or if grading stopped early. */
  points?: number;
  passed: boolean;
  /** Set on the result of a generated proof. If it does not pass, its details are only warnings. */
  isAdvisory?: true;
  /** Text that is shown after the score. */
  note?: string;
  /** The expected score, as text. */
  expected: string;
  /** The findings of the checks that caused the unexpected score, and the script's stderr. */
  details: readonly string[];
  /** Problems that do not fail the proof. */
  warnings?: readonly string[];
  /** The commands that were typed in a tutorial's step, with their output. */
  transcript?: readonly string[];
  /** The checks that were graded and have findings. */
  failedChecks?: Lab['checks'];
}

const fullScore = { expected: '100 points', accepts: (points: number) => points === 100 };

/** The required score for each kind of script. */
export const expectations = {
  untouched: { expected: '0 points', accepts: (points: number) => points === 0 },
  solution: fullScore,
  also: fullScore,
  wrong: { expected: 'less than 100 points', accepts: (points: number) => points < 100 },
};

export interface ProofScript {
  kind: keyof typeof expectations;
  name: string;
  text: string;
  /** The label of a wrong answer. */
  breaks?: readonly BrokenItem[] | undefined;
}

export const solutionOf = ({ steps, solution }: Lab): ProofScript => ({
  kind: 'solution',
  name: steps ? 'solution' : 'solution.sh',
  text: solution,
});

export const scriptsOf = (lab: Lab): ProofScript[] => [
  { kind: 'untouched', name: 'untouched', text: '' },
  solutionOf(lab),
  ...Object.entries(lab.also).map(([name, text]): ProofScript => ({ kind: 'also', name: `also/${name}`, text })),
  ...Object.entries(lab.wrong).map(
    ([name, text]): ProofScript => ({ kind: 'wrong', name: `wrong/${name}`, text, breaks: lab.breaks?.[name] }),
  ),
];

export type ProofStart = Pick<ProofRun, 'cluster' | 'before'>;

export interface ProofOptions {
  /** Skips the slow checks of a wrong answer if they cannot change its result. */
  stopsEarly?: boolean;
  /** Runs the script in another way, such as in a recorded attempt. Returns its stderr. */
  run?(start: ProofStart, text: string): string;
}

export const quickChecksOf = (checks: Lab['checks']): Lab['checks'] => checks.filter(isQuickCheck);

/** What correct commands print on stderr: kubeadm's log, and the Pods that drain ignores. */
const expectedStderr = /^(W\d{4} |Warning: ignoring DaemonSet-managed Pods: )/;

/** Returns the lines of the script's stderr, or the error message if it never ends. */
function runForStderr(start: ProofStart, text: string, { run }: ProofOptions): string[] {
  if (text === '') return [];
  try {
    return (run?.(start, text) ?? runScript(start.cluster, text).stderr).split('\n').filter(Boolean);
  } catch (error) {
    if (error instanceof EndlessWait) return [error.message];
    throw error;
  }
}

/** Returns the script's run, and runs the script only if no proof has done so. */
export function ensureScriptRun(runs: ProofRuns, { name, text }: ProofScript, options: ProofOptions): ProofRun {
  const known = runs.byName.get(name);
  if (known) return known;
  const run = runs.fork();
  runForStderr(run, text, options);
  runs.byName.set(name, run);
  return run;
}

/** Returns the result for a run that must lose points, if a quick check or an earlier verdict shows that it does. */
export function findQuickFailure(
  { checks }: Lab,
  run: ProofRun,
): Pick<LabProofResult, 'passed' | 'expected' | 'details' | 'failedChecks'> | undefined {
  const failedChecks = run.listFailures(checks.filter((check) => isQuickCheck(check) || run.hasFailed(check.id)));
  if (!failedChecks.some(({ weight }) => weight > 0)) return undefined;
  return { passed: true, expected: expectations.wrong.expected, details: [], failedChecks };
}

export const describeFindings = ({ results }: LabScore): string[] =>
  results.flatMap(({ title, findings }) =>
    findings.map(({ expected, found }) => `${title}: Expected: ${expected}. Found: ${found}`),
  );

/** Runs the script on a copy of the starting state, and adds the result to `runs`. */
export function proveScript(
  runs: ProofRuns,
  { kind, name, text, breaks }: ProofScript,
  options: ProofOptions = {},
): LabProofResult {
  const run = runs.fork();
  const stderr = runForStderr(run, text, options);
  runs.byName.set(name, run);

  const graded = kind === 'wrong' && options.stopsEarly ? undefined : run.grade();
  const details = breaks ? listLabelMismatches(runs.lab, run, breaks) : [];
  if (details.length > 0)
    return {
      name,
      ...(graded && { points: graded.points }),
      passed: false,
      expected: 'the crosses of its label',
      details,
    };

  const early = !graded && findQuickFailure(runs.lab, run);
  if (early) return { name, ...early };

  const { expected, accepts } = expectations[kind];
  const score = graded ?? run.grade();
  const { points, results, failedChecks } = score;
  const isSolution = expectations[kind] === fullScore;
  if (accepts(points)) {
    const images = isSolution ? listImageProblems(runs, run) : [];
    if (images.length > 0)
      return { name, points, passed: false, expected: 'images that can be pulled', details: images, failedChecks };

    recordFileNotices(run.cluster.state);
    const unexpected = isSolution ? stderr.filter((line) => !expectedStderr.test(line)) : [];
    const warnings = [
      ...unexpected.map((line) => `printed on standard error: ${line}`),
      // A wrong answer may use a setting that is not simulated, but the setup and the solutions must not rely on one.
      ...(kind === 'wrong' ? [] : listNotices(run.cluster.state).map((notice) => notice.replace('cka-lab: ', ''))),
    ];
    return { name, points, passed: true, expected, details: [], warnings, failedChecks };
  }
  const causes = isSolution
    ? describeFindings(score)
    : results.filter((result) => checkStatusOf(result) === 'passed').map(({ title }) => `passed: ${title}`);
  return { name, points, passed: false, expected, details: [...causes, ...stderr], failedChecks };
}
