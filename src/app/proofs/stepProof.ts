// Verifies a lab that has steps. Each step is tested on the cluster that the solutions of the earlier steps left.

import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { givenFilesOf, type Lab } from '#practice/labs/index.ts';
import { openLabPage } from '#practice/runner/pages.ts';
import type { PreparedLabCluster, TerminalState } from '#practice/session/index.ts';
import { firstPageOf, isTutorial, labAtPage, type SetupReport } from '#practice/session/labs/steps.ts';
import type { GeneratedProof } from './generated.ts';
import { ProofRuns } from './runs.ts';
import { type LabProofResult, type ProofOptions, proveScript, scriptsOf, solutionOf } from './scriptProof.ts';
import { proveCleanup, proveTypedScript } from './typedProof.ts';

const reportSetup = (name: string, { problems }: SetupReport): LabProofResult[] =>
  problems.map(({ file, line, reason, output }) => ({
    name: `${name}, ${file}${line === undefined ? '' : `, line ${line}`}`,
    passed: false,
    expected: 'no error',
    details: [reason, ...output.split('\n').filter(Boolean)],
  }));

/** Takes ownership of the prepared cluster. */
export function* proveSteps(
  lab: Lab,
  prepared: PreparedLabCluster,
  generated: readonly GeneratedProof[],
  options: ProofOptions,
): Generator<LabProofResult> {
  const { length } = lab.steps ?? [];
  let { state, before, setup } = prepared;
  let terminal: TerminalState | undefined;
  for (let page = firstPageOf(lab); page <= length + 1; page++) {
    const name = page === 0 ? 'intro' : page > length ? 'finish' : `step ${page}`;
    if (page > firstPageOf(lab)) {
      const cluster = new Cluster(state, false);
      ({ before, setup } = openLabPage(cluster, lab, page, { readUserFile: (path) => givenFilesOf(lab)[path] }));
    }
    if (setup) yield* reportSetup(name, setup);
    const step = labAtPage(lab, page);
    // In a tutorial, a step can also complete by a command's output, or by waiting.
    const isTyped = isTutorial(lab) && page <= length;
    if (!isTyped && step.checks.length > 0 && step.solution === '') {
      yield {
        name,
        passed: false,
        expected: 'a solution',
        details: ['A step that has checks needs a solution to be tested.'],
      };
      return;
    }
    const runs = new ProofRuns(step, { state, before });
    const start = { state, terminal };
    for (const script of scriptsOf(step)) {
      const isSolution = script.kind === 'solution';
      if (!isTyped && step.checks.length === 0 && !(isSolution && step.solution !== '')) continue;
      if (isTyped) {
        const copy = copyClusterState(start.state);
        const typed = proveTypedScript(lab, page, { ...start, state: copy }, script);
        yield { ...typed.result, name: `${name}, ${script.name}` };
        if (isSolution) [state, terminal] = [copy, typed.terminal];
      } else yield { ...proveScript(runs, script, options), name: `${name}, ${script.name}` };
    }
    if (!isTyped && step.checks.length > 0)
      for (const proof of generated)
        for (const result of proof.run(runs, options)) yield { ...result, name: `${name}, ${result.name}` };
    state = runs.byName.get(solutionOf(step).name)?.cluster.state ?? state;
  }
  if (isTutorial(lab) && !lab.hasOwnCluster) yield* proveCleanup(lab, state);
}
