// Runs one of a lab's scripts in simulated time, and compares its score with the one that such a script must get.
import { Cluster } from '#cluster/index.ts';
import {
  checkStatusOf,
  givenFilesOf,
  type Lab,
  type PreparedLabCluster,
  scoreLab,
} from '#practice/session/labs/index.ts';
import { EndlessWait } from '#practice/session/scripts/driver.ts';
import { runScript } from './script.ts';

/** The result of running and grading one of a lab's scripts. */
export interface LabProofResult {
  /**
   * `untouched`, `solution.sh`, `also/patch.sh` or `wrong/other.sh`, followed by the number of the value set if there
   * are several.
   */
  name: string;
  /** Undefined if the error is in the setup, or if grading stopped early. */
  points?: number;
  passed: boolean;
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
}

export const scriptsOf = (lab: Lab, solutionName: string): ProofScript[] => [
  { kind: 'untouched', name: 'untouched', text: '' },
  { kind: 'solution', name: solutionName, text: lab.solution },
  ...(['also', 'wrong'] as const).flatMap((kind) =>
    Object.entries(lab[kind]).map(([name, text]) => ({ kind, name: `${kind}/${name}`, text })),
  ),
];

export interface ProofStart extends Pick<PreparedLabCluster, 'before'> {
  cluster: Cluster;
}

export interface ProofOptions {
  /** Skips the slow checks of a wrong answer if a quick one already fails. */
  stopsEarly?: boolean;
  /** Runs the script in another way, such as in a recorded attempt. Returns its stderr. */
  run?(start: ProofStart, text: string): string;
}

/** Check kinds that only read state. The others advance time on cluster copies, which is slow when they fail. */
const quickKinds = new Set(['absent', 'authz', 'file', 'object', 'unchanged']);

export const quickChecksOf = (checks: Lab['checks']): Lab['checks'] =>
  checks.filter(({ kind }) => quickKinds.has(kind));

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

/** The script changes the prepared cluster, so the caller can continue from its result. */
export function proveScript(
  lab: Lab,
  { state, before }: PreparedLabCluster,
  { kind, name, text }: ProofScript,
  options: ProofOptions = {},
): LabProofResult {
  const cluster = new Cluster(state, false);
  const stderr = runForStderr({ cluster, before }, text, options);
  const { expected, accepts } = expectations[kind];
  const grade = (checks: Lab['checks']) => {
    const score = scoreLab({ ...lab, checks }, cluster, before, (path) => givenFilesOf(lab)[path]);
    return { ...score, failedChecks: checks.filter((_, i) => score.results[i]?.findings.length) };
  };
  if (kind === 'wrong' && options.stopsEarly) {
    const { failedChecks } = grade(quickChecksOf(lab.checks));
    if (failedChecks.some(({ weight }) => weight > 0))
      return { name, passed: true, expected, details: [], failedChecks };
  }
  const { points, results, failedChecks } = grade(lab.checks);
  const isSolution = expectations[kind] === fullScore;
  if (accepts(points)) {
    const unexpected = isSolution ? stderr.filter((line) => !expectedStderr.test(line)) : [];
    const warnings = unexpected.map((line) => `printed on standard error: ${line}`);
    return { name, points, passed: true, expected, details: [], warnings, failedChecks };
  }
  const causes = results
    .filter((result) => checkStatusOf(result) === (isSolution ? 'failed' : 'passed'))
    .flatMap(({ title, findings }) =>
      findings.length === 0
        ? [`passed: ${title}`]
        : findings.map((finding) => `${title}: Expected: ${finding.expected}. Found: ${finding.found}`),
    );
  return { name, points, passed: false, expected, details: [...causes, ...stderr], failedChecks };
}
