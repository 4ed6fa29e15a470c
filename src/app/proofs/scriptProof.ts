// Runs one of a lab's scripts in simulated time, and compares its score with the one that such a script must get.
import { Cluster } from '#cluster/index.ts';
import {
  checkStatusOf,
  EndlessWait,
  givenFilesOf,
  type Lab,
  type PreparedLabCluster,
  scoreLab,
} from '#practice/session/labs/index.ts';
import { runScript } from './script.ts';

/** The result of running and grading one of a lab's scripts. */
export interface LabProofResult {
  /**
   * `untouched`, `solution.sh`, `also/patch.sh` or `wrong/other.sh`, followed by the number of the value set if there
   * are several.
   */
  name: string;
  /** Undefined if the error is in the setup. */
  points?: number;
  good: boolean;
  /** The expected score, as text. */
  wanted: string;
  /** The findings of the checks that caused the unexpected score, and the script's stderr. */
  why: readonly string[];
}

/** Runs a script and returns its stderr, or the error message if it waits forever. */
async function runForStderr(cluster: Cluster, script: string): Promise<string> {
  try {
    return (await runScript(cluster, script)).stderr;
  } catch (error) {
    if (error instanceof EndlessWait) return error.message;
    throw error;
  }
}

async function runAndGrade(lab: Lab, { state, before }: PreparedLabCluster, script: string) {
  const cluster = new Cluster(state, false);
  const stderr = script === '' ? '' : await runForStderr(cluster, script);
  return { score: scoreLab(lab, cluster, before, (path) => givenFilesOf(lab)[path]), stderr };
}

/** The required score for each kind of script. */
const expectations = {
  untouched: { wanted: '0 points', good: (points: number) => points === 0 },
  right: { wanted: '100 points', good: (points: number) => points === 100 },
  wrong: { wanted: 'less than 100 points', good: (points: number) => points < 100 },
};

interface ProofScript {
  name: string;
  text: string;
  expectation: keyof typeof expectations;
}

export function* scriptsOf(lab: Lab, solutionName: string): Generator<ProofScript> {
  yield { name: 'untouched', text: '', expectation: 'untouched' };
  yield { name: solutionName, text: lab.solution, expectation: 'right' };
  for (const [name, text] of Object.entries(lab.also)) yield { name: `also/${name}`, text, expectation: 'right' };
  for (const [name, text] of Object.entries(lab.wrong)) yield { name: `wrong/${name}`, text, expectation: 'wrong' };
}

/** The script changes the prepared cluster. */
export async function proveScript(
  lab: Lab,
  prepared: PreparedLabCluster,
  { name, text, expectation }: ProofScript,
): Promise<LabProofResult> {
  const { score, stderr } = await runAndGrade(lab, prepared, text);
  const { wanted, good } = expectations[expectation];
  const right = good(score.points);
  const relevantResults = score.results.filter(
    (result) => checkStatusOf(result) === (expectation === 'right' ? 'failed' : 'passed'),
  );
  const found = relevantResults.flatMap(({ title, findings }) =>
    findings.length === 0
      ? [`passed: ${title}`]
      : findings.map(({ expected, found }) => `${title}: Expected: ${expected}. Found: ${found}`),
  );
  return {
    name,
    points: score.points,
    good: right,
    wanted,
    why: right ? [] : [...found, ...stderr.trim().split('\n').filter(Boolean)],
  };
}
