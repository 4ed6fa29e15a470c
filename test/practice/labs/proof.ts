// Runs the proofs of `cka-lab lab test` on the labs of a domain, where a warning counts as a failure. The first variant
// is also solved in real bash, and its runs are recorded to verify their review and retry.
import { describe, expect, it } from 'vitest';
import { readLabs } from '#app/content/labs.ts';
import { type LabProof, listProofs } from '#app/proofs/lab.ts';
import { type LabProofResult, type ProofOptions, quickChecksOf } from '#app/proofs/scriptProof.ts';
import { Cluster } from '#cluster/index.ts';
import type { ExamDomain, Lab } from '#practice/labs/index.ts';
import { fullTier, type Tier } from '../../sampling.ts';
import { defineGeneratedProofs } from './generatedProofs.ts';
import { proveAfterIdleTime } from './idle.ts';
import { createLearner, prepareLabCached, sharedRunsOf } from './learner.ts';
import { type RecordedRun, runRecorded } from './recordedRun.ts';
import { labVariants } from './variants.ts';

/** A user who follows a solution waits in real time. This is less than the two longest back-offs of a container. */
const maxSolutionMs = 150_000;

function expectProved(lab: Lab, proof: LabProof, run?: ProofOptions['run']): LabProofResult[] {
  const results = [...proof.run(sharedRunsOf(lab), { stopsEarly: true, ...(run && { run }) })];
  expect(results).not.toEqual([]);
  expect(results.filter(({ passed, warnings = [] }) => !passed || warnings.length > 0)).toEqual([]);
  const solved = proof.kind === 'solution' && sharedRunsOf(lab).byName.get(proof.name);
  if (solved) {
    const waited = solved.cluster.now - sharedRunsOf(lab).start.state.sim.now;
    expect(waited, 'milliseconds that the solution waits').toBeLessThanOrEqual(maxSolutionMs);
  }
  return results;
}

/** Proves a wrong answer in a recorded attempt, whose review must explain the failure. */
function expectProvedAndExplained(lab: Lab, proof: LabProof): void {
  const runs: RecordedRun[] = [];
  const failed = expectProved(lab, proof, (start, text) => {
    const recorded = runRecorded(lab, start, text);
    runs.push(recorded);
    return recorded.stderr;
  }).flatMap(({ failedChecks = [] }) => failedChecks);
  // A review grades every change, so it gets a slow check only if no other one fails.
  const quick = quickChecksOf(failed);
  expect(runs).toHaveLength(1);
  runs[0]?.expectExplained(quick.length > 0 ? quick : failed.slice(0, 1));
}

function expectCleanReview(lab: Lab): void {
  const { state, before } = prepareLabCached(lab);
  const recorded = runRecorded(lab, { cluster: new Cluster(state, false), before }, lab.solution);
  recorded.expectNoSlips();
  recorded.expectRetries();
}

/** The real sleep would not advance the simulated clock, but a wait that times out does. */
const simulatedSleep = 'sleep() { kubectl wait namespace/default --for=delete --timeout="$1s" 2>/dev/null || true; }';

async function expectSolvedInBash(lab: Lab): Promise<void> {
  const learner = createLearner(lab);
  const { stderr } = await learner.script(`${simulatedSleep}\n${lab.solution}`);
  const { points, results } = learner.score();
  learner.leave();
  const failed = results.filter(({ passed }) => !passed);
  expect({ points, failed, stderr }).toEqual({ points: 100, failed: [], stderr: '' });
}

/** Labs that use a host cannot run in real bash, where ssh would try to reach the host over the real network. */
const needsHost = ({ host, solution }: Lab): boolean => host !== undefined || /\bssh\b/.test(solution);

/**
 * Defines the tests for every lab in a domain. CI solves the first variant of every lab, and runs one proof of each
 * kind on the first lab. The other proofs reuse each other's runs, so they are in one share.
 */
export function proveDomain(domain: ExamDomain): void {
  const variants = readLabs()
    .filter((lab) => lab.domain === domain)
    .flatMap(labVariants);
  let labCount = 0;
  for (const [name, lab, isFirst, tier] of variants)
    describe(name, tier, () => {
      const share = fullTier(name);
      const proofs = listProofs(lab, isFirst && lab.steps !== undefined);
      const index = isFirst ? labCount++ : -1;
      const tierOf = (proof: LabProof): Tier => {
        if (!isFirst) return share;
        if (proof.kind === 'steps' || proof.name === 'solution.sh') return {};
        const isFirstOfKind = proof === proofs.find(({ kind }) => kind === proof.kind);
        return index === 0 && isFirstOfKind ? {} : share;
      };
      for (const proof of proofs)
        it(proof.name, tierOf(proof), () => {
          if (isFirst && proof.kind === 'wrong') expectProvedAndExplained(lab, proof);
          else expectProved(lab, proof);
        });
      if (!isFirst || lab.steps) return;
      defineGeneratedProofs(share, () => sharedRunsOf(lab));
      it('solution.sh after idle time', share, () => expect(proveAfterIdleTime(sharedRunsOf(lab))).toEqual([]));
      it('solution.sh has a review without slips, and can be retried', share, () => expectCleanReview(lab));
      if (!needsHost(lab)) it('solution.sh in bash', share, () => expectSolvedInBash(lab));
    });
}
