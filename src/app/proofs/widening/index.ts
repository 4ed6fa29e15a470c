// Proves that the solution loses points if one of its lists of peers, ports, rules or subjects gets one more entry.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Json } from '#lib/json.ts';
import { SearchLimitError } from '#practice/labs/checks/sets/solver.ts';
import type { ProofExemption } from '#practice/labs/exemptions.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import type { ProofRun, ProofRuns } from '../runs.ts';
import {
  ensureScriptRun,
  expectations,
  findQuickFailure,
  type LabProofResult,
  type ProofOptions,
  solutionOf,
} from '../scriptProof.ts';
import { describeGain } from './gain.ts';
import { listWidenings, type Widening } from './lists.ts';

interface WidenedRun {
  name: string;
  run: ProofRun;
  /** An example of what the addition allows. */
  gain: string;
}

const { expected, accepts } = expectations.wrong;

function formatName({ kind, name, namespace, path }: Widening, addition: Json): string {
  const steps = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`));
  const scope = namespace === undefined ? '' : ` in ${namespace}`;
  return `${kind}/${name}${scope} with ${JSON.stringify(addition)} added to ${steps.join('').slice(1)}`;
}

/** Returns undefined if no candidate grants more. */
function widen(runs: ProofRuns, solved: ProofRun, widening: Widening): WidenedRun | undefined {
  const { resource, name, namespace, path, entries, candidates } = widening;
  for (const addition of candidates) {
    const run = runs.fork(solved.cluster.state);
    const world = createLabWorld(run.cluster);
    const patch = [{ op: 'add', path: `/${path.join('/')}`, value: [...entries, addition] }];
    try {
      world.client.patch(resource, name, namespace, patch, { type: 'json' });
      run.cluster.settle();
      const gain = describeGain(widening, createLabWorld(solved.cluster), world);
      if (gain !== undefined) return { name: formatName(widening, addition), run, gain };
    } catch (error) {
      // An addition that admission refuses, or whose effect cannot be determined, proves nothing.
      if (!(error instanceof ApiError || error instanceof SearchLimitError)) throw error;
    }
  }
  return undefined;
}

/** A solution that fails a check has no widenings, because its own proof already reports the problem. */
function planWidenings(runs: ProofRuns, options: ProofOptions): { solved: ProofRun; widenings?: Widening[] } {
  const solved = ensureScriptRun(runs, solutionOf(runs.lab), options);
  const widenings = listWidenings(createLabWorld(runs.fork().cluster), createLabWorld(solved.cluster));
  return widenings.length > 0 && solved.listFailures().length > 0 ? { solved } : { solved, widenings };
}

const isExempt = ({ kind, name, field }: Widening, { object, lists }: ProofExemption): boolean =>
  (object === undefined || object === `${kind}/${name}`) && (lists?.includes(field) ?? true);

const listExemptions = ({ lab }: ProofRuns): ProofExemption[] =>
  (lab.exemptions ?? []).filter(({ proof }) => proof === 'widening');

/** Yields the widened solutions that must lose points. */
export function* generateWidenedRuns(runs: ProofRuns, options: ProofOptions): Generator<ProofRun> {
  const { solved, widenings = [] } = planWidenings(runs, options);
  for (const widening of widenings) {
    if (listExemptions(runs).some((exemption) => isExempt(widening, exemption))) continue;
    const widened = widen(runs, solved, widening);
    if (widened) yield runs.byName.get(widened.name) ?? widened.run;
  }
}

function gradeWidenedRun(runs: ProofRuns, { name, run, gain }: WidenedRun, options: ProofOptions): LabProofResult {
  const early = options.stopsEarly && findQuickFailure(runs.lab, run);
  if (early) return { name, isAdvisory: true, ...early };
  const { points } = run.grade();
  const details = accepts(points) ? [] : [`the score is still 100, although ${gain}`];
  return { name, isAdvisory: true, points, passed: accepts(points), expected, details };
}

export function* proveWidening(runs: ProofRuns, options: ProofOptions): Generator<LabProofResult> {
  const { solved, widenings } = planWidenings(runs, options);
  if (!widenings) return;

  const exemptions = listExemptions(runs);
  const unused = new Set(exemptions);
  for (const widening of widenings) {
    const exemption = exemptions.find((entry) => isExempt(widening, entry));
    // One widening that keeps the score shows that an exemption is needed, and a manifest can have hundreds.
    if (exemption && !unused.has(exemption)) continue;
    const widened = widen(runs, solved, widening);
    if (!widened) continue;
    const result = gradeWidenedRun(runs, widened, options);
    if (!exemption) runs.byName.set(widened.name, widened.run);
    if (exemption && !result.passed) {
      unused.delete(exemption);
      yield { ...result, passed: true, note: `exempt: ${exemption.reason}`, details: [] };
    } else yield result;
  }

  // In a lab with steps, an exemption may belong to another step.
  if (unused.size === 0 || runs.lab.steps) return;
  const details = [...unused].map(({ reason }) => `no widened solution needs the exemption "${reason}"`);
  yield { name: 'exemptions', isAdvisory: true, passed: false, expected: 'no unused exemption', details };
}
