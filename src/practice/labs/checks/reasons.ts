// Selects the reasons that describe the failed conditions of a check.
import type { CheckCondition } from './condition.ts';
import type { CheckSpec, Finding } from './kind.ts';

type ConditionalCheck = CheckSpec & Partial<Record<'conditions' | 'always' | 'ever', readonly CheckCondition[]>>;

const maxReasons = 2;

/** The check's own reason describes its main conditions, and the findings that do not come from a condition. */
export function selectReason(spec: ConditionalCheck, findings: readonly Finding[]): string | undefined {
  if (findings.length === 0) return spec.why;
  const conditions = [...(spec.conditions ?? []), ...(spec.always ?? []), ...(spec.ever ?? [])];
  const main = conditions.some(({ main }) => main)
    ? conditions.filter(({ main }) => main)
    : [conditions.find(({ why }) => !why)];
  const longestFirst = conditions.toSorted((a, b) => b.expect.length - a.expect.length);
  const reasons = findings.flatMap(({ expected }) => {
    // A check may qualify the text of a condition, as in "at all times".
    const condition = longestFirst.find(({ expect }) => expected.startsWith(expect));
    return condition?.why ?? (!condition || main.includes(condition) ? (spec.why ?? []) : []);
  });
  return [...new Set(reasons)].slice(0, maxReasons).join(' ') || undefined;
}
