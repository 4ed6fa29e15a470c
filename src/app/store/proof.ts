// Verifies a lab without bash: the untouched lab must score 0, each solution 100, and each wrong answer less than 100,
// for every value in its lists.
import { Cluster } from '#cluster/index.ts';
import {
  EndlessWait,
  allLabVariants,
  givenFilesOf,
  type Lab,
  prepareLabCluster,
  type PreparedLabCluster,
  scoreLab,
  checkStatusOf,
  declaredReleaseOf,
  pinRelease,
  type SessionStore,
} from '#practice/session/index.ts';
import { createClusterState } from './lab.ts';
import { runScript } from './script.ts';
import { getChosenRelease } from './release.ts';

/** The result of running and grading one of a lab's scripts. */
export interface LabProofResult {
  /**
   * `untouched`, `solution.sh`, `also/patch.sh` or `wrong/other.sh`, followed by the number of the value set if there
   * are several.
   */
  name: string;
  points: number;
  good: boolean;
  /** The expected score, as text. */
  wanted: string;
  /** The findings of the checks that caused the unexpected score, and the script's stderr. */
  why: readonly string[];
}

type CreateClusterState = SessionStore['createCluster'];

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

function* scriptsOf(lab: Lab): Generator<[name: string, script: string, demand: keyof typeof expectations]> {
  yield ['untouched', '', 'untouched'];
  yield ['solution.sh', lab.solution, 'right'];
  for (const [name, script] of Object.entries(lab.also)) yield [`also/${name}`, script, 'right'];
  for (const [name, script] of Object.entries(lab.wrong)) yield [`wrong/${name}`, script, 'wrong'];
}

/** Runs every script of a lab whose values have been substituted. */
async function* proveScripts(
  lab: Lab,
  createState: CreateClusterState = (profile, release) => createClusterState(profile, Date.now(), release),
): AsyncGenerator<LabProofResult> {
  for (const [name, script, expectation] of scriptsOf(lab)) {
    const { score, stderr } = await runAndGrade(
      lab,
      prepareLabCluster(lab, createState(lab.profile, declaredReleaseOf(lab))),
      script,
    );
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
    yield {
      name,
      points: score.points,
      good: right,
      wanted,
      why: right ? [] : [...found, ...stderr.trim().split('\n').filter(Boolean)],
    };
  }
}

/** Runs every script of a lab, using each value in its lists at least once. */
export async function* proveLab(template: Lab, createState?: CreateClusterState): AsyncGenerator<LabProofResult> {
  const labs = allLabVariants(pinRelease(template, getChosenRelease()));
  for (const [i, lab] of labs.entries()) {
    for await (const proof of proveScripts(lab, createState))
      yield labs.length === 1 ? proof : { ...proof, name: `${proof.name}, values ${i + 1}` };
  }
}
