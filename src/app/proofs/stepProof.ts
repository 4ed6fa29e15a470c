// Verifies a lab that has steps. Each step is tested on the cluster that the solutions of the earlier steps left.

import { copyClusterState } from '#cluster/copy.ts';
import { Cluster } from '#cluster/index.ts';
import { givenFilesOf, type Lab, type Tutorial } from '#practice/labs/index.ts';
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

interface TypedProgress {
  state: PreparedLabCluster['state'];
  terminal: TerminalState | undefined;
}

/** Types each script of a tutorial's step. Returns what the solution leaves behind. */
function* proveTypedStep(
  lab: Tutorial,
  page: number,
  name: string,
  start: TypedProgress,
): Generator<LabProofResult, TypedProgress> {
  let end = start;
  for (const script of scriptsOf(labAtPage(lab, page))) {
    const state = copyClusterState(start.state);
    const { result, terminal } = proveTypedScript(lab, page, { ...start, state }, script);
    yield { ...result, name: `${name}, ${script.name}` };
    if (script.kind === 'solution') end = { state, terminal };
  }
  return end;
}

/** Of a step without checks, only the solution runs. */
function* proveGradedStep(
  step: Lab,
  runs: ProofRuns,
  generated: readonly GeneratedProof[],
  options: ProofOptions,
): Generator<LabProofResult> {
  const hasChecks = step.checks.length > 0;
  for (const script of scriptsOf(step))
    if (hasChecks || (script.kind === 'solution' && step.solution !== ''))
      yield { ...proveScript(runs, script, options), name: script.name };
  if (hasChecks) for (const proof of generated) yield* proof.run(runs, options);
}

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
    if (isTutorial(lab) && page <= length) {
      ({ state, terminal } = yield* proveTypedStep(lab, page, name, { state, terminal }));
      continue;
    }
    if (step.checks.length > 0 && step.solution === '') {
      yield {
        name,
        passed: false,
        expected: 'a solution',
        details: ['A step that has checks needs a solution to be tested.'],
      };
      return;
    }

    const runs = new ProofRuns(step, { state, before });
    for (const result of proveGradedStep(step, runs, generated, options))
      yield { ...result, name: `${name}, ${result.name}` };
    state = runs.byName.get(solutionOf(step).name)?.cluster.state ?? state;
  }
  if (isTutorial(lab) && !lab.hasOwnCluster) yield* proveCleanup(lab, state);
}
