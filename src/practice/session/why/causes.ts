// Adds the cause to each failed check that has one.
import { runCancelable } from '#lib/sim/index.ts';
import { hidesFault } from '../../diagnosis/hidden.ts';
import { mayHaveCause } from '../../diagnosis/why/awaited.ts';
import { createCheckContext, findCheckCause } from '../../diagnosis/why/checks.ts';
import type { Lab, LabScore } from '../../labs/index.ts';
import { formatSentence, formatWhere } from '../../why/format.ts';
import type { SessionStore } from '../sessionStore.ts';

/** Where the task hides a fault, the cause is the solution, so the score only points to `why`. */
export function addCauses(store: SessionStore, lab: Lab, score: LabScore): LabScore {
  const specs = new Map(lab.checks.map((spec) => [spec.id, spec]));
  const failed = score.results.flatMap((result) => {
    const spec = specs.get(result.id);
    return spec && mayHaveCause(spec, result) ? [{ spec, result }] : [];
  });
  const words = failed.length > 0 ? store.translations?.() : undefined;
  if (!words) return score;
  if (hidesFault(lab)) return { ...score, suggestsWhy: true };

  const causes = store.withCluster(({ state }) =>
    runCancelable(() => {
      const context = createCheckContext(state);
      return new Map(failed.map(({ spec, result }) => [result, findCheckCause(spec, result, lab, context)]));
    }),
  );
  const results = score.results.map((result) => {
    const cause = causes.get(result);
    return cause
      ? { ...result, cause: { text: formatSentence(cause.text, words), where: formatWhere(cause.where, words) } }
      : result;
  });
  return { ...score, results };
}
