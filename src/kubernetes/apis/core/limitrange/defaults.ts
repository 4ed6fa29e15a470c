// Defaults for Container limits in a LimitRange: `default` falls back to `max`, and `defaultRequest` to `default`, then
// `min`.
import { type Json, sortKeys } from '#lib/json.ts';

type Amounts = Record<string, Json>;

const fill = (target: Amounts | undefined, source: Amounts | undefined): Amounts => ({ ...source, ...target });

function setSortedAmounts(item: Json, field: string, amounts: Amounts): void {
  if (Object.keys(amounts).length > 0) item[field] = sortKeys(amounts);
}

export function applyLimitRangeDefaults({ spec }: Json): void {
  for (const item of spec.limits ?? []) {
    if (item.type !== 'Container') continue;
    const limits = fill(item.default, item.max);
    setSortedAmounts(item, 'default', limits);
    setSortedAmounts(item, 'defaultRequest', fill(fill(item.defaultRequest, limits), item.min));
  }
}
