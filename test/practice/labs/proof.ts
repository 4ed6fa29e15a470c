// Verifies the labs of a domain in every variant: untouched scores 0, solutions score 100, and wrong answers score
// less. Scripts run in the simulated shell, and solutions also in bash. The quick tier has every lab's
// solution and an even sample of the rest. The first variant's runs are recorded, to verify their review and retry.
import { describe, expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { type ExamDomain, givenFilesOf, type Lab, type LabScore } from '#practice/labs/index.ts';
import { scoreLab } from '#practice/session/labs/score.ts';
import { readLabs } from '#app/content/labs.ts';
import { runScript } from '#app/proofs/script.ts';
import { ciTier, sampledTier } from '../../sampling.ts';
import { labVariants } from './variants.ts';
import { createLearner, prepareLabCached } from './learner.ts';
import { type RecordedRun, runRecorded } from './recordedRun.ts';

interface Graded {
  points: number;
  failed: readonly unknown[];
  stderr: string;
}

/** Expected stderr output: kubeadm's log, and Pods ignored by drain. */
const warnings = /^(W\d{4} |Warning: ignoring DaemonSet-managed Pods: ).*\n/gm;

interface ScriptRun {
  stderr: string;
  /** Grades some or all checks. */
  score(checks?: Lab['checks']): LabScore;
  recorded: RecordedRun | undefined;
}

/** Runs a script on a lab's cluster, as a recorded attempt if `isRecorded`. */
async function after(lab: Lab, script: string, isRecorded = false): Promise<ScriptRun> {
  const prepared = prepareLabCached(lab);
  const recorded = isRecorded ? await runRecorded(lab, prepared, script) : undefined;
  const cluster = recorded?.cluster ?? new Cluster(prepared.state, false);
  const { stderr } = recorded ?? (script === '' ? { stderr: '' } : await runScript(cluster, script));
  return {
    stderr: stderr.replace(warnings, ''),
    score: (checks = lab.checks) =>
      scoreLab({ ...lab, checks }, cluster, prepared.before, (path) => givenFilesOf(lab)[path]),
    recorded,
  };
}

async function gradeInSimulatedShell(
  lab: Lab,
  script: string,
  checks = lab.checks,
  isRecorded = false,
): Promise<Graded> {
  const { stderr, score, recorded } = await after(lab, script, isRecorded);
  const { points, results } = score(checks);
  recorded?.expectNoSlips();
  recorded?.expectRetries();
  return { points, failed: results.filter(({ passed }) => !passed), stderr };
}

/** Check kinds that only read state. The others advance time on cluster copies, which is slow when they fail. */
const readOnlyKinds = new Set(['absent', 'authz', 'file', 'object', 'unchanged']);

const readOnlyChecks = ({ checks }: Lab): Lab['checks'] => checks.filter(({ kind }) => readOnlyKinds.has(kind));

/**
 * Whether any check fails after the script. One failure is enough, so slow checks run only if the read-only ones pass.
 */
async function fallsShort(lab: Lab, script: string, isRecorded: boolean): Promise<boolean> {
  const { score, recorded } = await after(lab, script, isRecorded);
  const missing = ({ findings }: LabScore['results'][number]): boolean => findings.length > 0;
  const quick = score(readOnlyChecks(lab));
  const { points, results } = quick.results.some(missing) ? quick : score();
  const failing = lab.checks.filter((check) => results.some((result) => result.id === check.id && missing(result)));
  // A review grades every change, so it gets a slow check only if no other one fails.
  const failingReadOnly = readOnlyChecks({ ...lab, checks: failing });
  recorded?.expectExplained(failingReadOnly.length > 0 ? failingReadOnly : failing.slice(0, 1));
  return points < 100;
}

async function gradeInBash(lab: Lab, script: string): Promise<Graded> {
  const learner = createLearner(lab);
  const { stderr } = await learner.script(script);
  const { points, results } = learner.score();
  learner.leave();
  return { points, failed: results.filter(({ passed }) => !passed), stderr };
}

/** Labs that use a host cannot run in real bash, where ssh would try to reach the host over the real network. */
const needsHost = ({ host, solution }: Lab): boolean => host !== undefined || /\bssh\b/.test(solution);

const perfectScore = { points: 100, failed: [], stderr: '' };

/** Defines the tests for every lab in a domain. */
export function proveDomain(domain: ExamDomain): void {
  const labs = readLabs()
    .filter((lab) => lab.domain === domain)
    .flatMap(labVariants);
  let scriptIndex = 0;
  for (const [name, lab, first, tier] of labs)
    describe(name, tier, () => {
      const nextTier = () => (first ? sampledTier(30, scriptIndex++) : tier);
      it('untouched scores 0', nextTier(), async () => expect((await gradeInSimulatedShell(lab, '')).points).toBe(0));
      it('solution.sh scores 100', async () =>
        expect(await gradeInSimulatedShell(lab, lab.solution, lab.checks, first)).toEqual(perfectScore));
      for (const [file, script] of Object.entries(lab.also))
        it(`also/${file} scores 100`, nextTier(), async () =>
          expect(await gradeInSimulatedShell(lab, script)).toEqual(perfectScore),
        );
      if (first && !needsHost(lab))
        it('solution.sh scores 100 in bash', ciTier, async () =>
          expect(await gradeInBash(lab, lab.solution)).toEqual(perfectScore),
        );
      for (const [file, script] of Object.entries(lab.wrong))
        it(`wrong/${file} scores less`, nextTier(), async () =>
          expect(await fallsShort(lab, script, first)).toBe(true),
        );
    });
}
