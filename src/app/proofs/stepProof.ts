// Verifies a lab that has steps. Each step is tested on the cluster that the solutions of the earlier steps left.
import { Cluster } from '#cluster/index.ts';
import { givenFilesOf, type Lab, type PreparedLabCluster } from '#practice/session/labs/index.ts';
import { openLabPage } from '#practice/session/labs/pages.ts';
import { firstPageOf, labAtPage, type SetupReport } from '#practice/session/labs/steps.ts';
import { copyClusterState } from '#practice/session/world.ts';
import { type LabProofResult, type ProofOptions, proveScript, scriptsOf } from './scriptProof.ts';

const reportSetup = (name: string, { problems }: SetupReport): LabProofResult[] =>
  problems.map(({ file, line, reason, output }) => ({
    name: `${name}, ${file}${line === undefined ? '' : `, line ${line}`}`,
    passed: false,
    expected: 'no error',
    details: [reason, ...output.split('\n').filter(Boolean)],
  }));

/** Takes ownership of the prepared cluster. */
export function* proveSteps(lab: Lab, prepared: PreparedLabCluster, options?: ProofOptions): Generator<LabProofResult> {
  const { length } = lab.steps ?? [];
  let { state, before, setup } = prepared;
  for (let page = firstPageOf(lab); page <= length + 1; page++) {
    const name = page === 0 ? 'intro' : page > length ? 'finish' : `step ${page}`;
    if (page > firstPageOf(lab)) {
      const cluster = new Cluster(state, false);
      ({ before, setup } = openLabPage(cluster, lab, page, { readUserFile: (path) => givenFilesOf(lab)[path] }));
    }
    if (setup) yield* reportSetup(name, setup);
    const step = labAtPage(lab, page);
    if (step.checks.length > 0 && step.solution === '') {
      yield {
        name,
        passed: false,
        expected: 'a solution',
        details: ['A step that has checks needs a solution to be tested.'],
      };
      return;
    }
    const start = state;
    for (const script of scriptsOf(step, 'solution')) {
      const isSolution = script.kind === 'solution';
      if (step.checks.length === 0 && !(isSolution && step.solution !== '')) continue;
      const copy = copyClusterState(start);
      yield { ...proveScript(step, { state: copy, before }, script, options), name: `${name}, ${script.name}` };
      if (isSolution) state = copy;
    }
  }
}
