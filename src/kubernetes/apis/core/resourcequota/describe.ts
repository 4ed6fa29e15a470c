// The output of `kubectl describe resourcequota`.
import { parseQuantity, Quantity } from '../../../apimachinery/quantity.ts';
import type { Describer } from '../../describe/contract.ts';
import { sortedKeys, writeName } from '../../describe/metadata.ts';
import { writeScopes } from '../../describe/quotas.ts';
import type { ResourceQuota } from '../../types.ts';

/** Formats the used quantity in the same format as the hard limit. */
function usedText(used: string, hard: string): string {
  const amount = parseQuantity(used);
  const limit = parseQuantity(hard);
  return (amount.format === limit.format ? amount : Quantity.of(BigInt(amount.value()), limit.format)).toString();
}

export const resourceQuotaDescriber: Describer<ResourceQuota> = {
  resource: 'resourcequotas',
  events: 'none',
  describe(quota, out) {
    const { hard = {}, used = {} } = quota.status ?? {};
    writeName(out, quota);
    writeScopes(out, quota, 0, ' *');
    out.titles(0, 'Resource', 'Used', 'Hard');
    for (const name of sortedKeys(hard))
      out.row(0, name, usedText(used[name] ?? '0', hard[name]!), parseQuantity(hard[name]!));
  },
};
