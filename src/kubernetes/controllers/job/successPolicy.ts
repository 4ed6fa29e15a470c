// Matches succeeded indexes against a Job's successPolicy. Mirrors pkg/controller/job/success_policy.go.
import type { Job, SuccessPolicyRule } from '../../apis/types.ts';
import { parseIndexes } from './indexes.ts';

/** Returns the condition message for the first matching rule, or undefined if none matches. */
export function matchSuccessPolicy(job: Job, done: ReadonlySet<number>): string | undefined {
  const rules = job.spec.successPolicy?.rules ?? [];
  const met = done.size === 0 ? -1 : rules.findIndex((rule) => isMet(rule, done));
  return met < 0 ? undefined : `Matched rules at index ${met}`;
}

function isMet(
  { succeededIndexes, succeededCount = Number.POSITIVE_INFINITY }: SuccessPolicyRule,
  done: ReadonlySet<number>,
): boolean {
  if (succeededIndexes === undefined) return done.size >= succeededCount;
  const required = parseIndexes(succeededIndexes);
  const succeeded = [...required].filter((index) => done.has(index)).length;
  return required.size > 0 && (succeeded === required.size || succeeded >= succeededCount);
}
