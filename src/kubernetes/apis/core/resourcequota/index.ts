// ResourceQuota: limits the total resource usage of a namespace.
import type { Kind } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import { formatQuantityCell } from '../../support/quantities.ts';
import type { ResourceQuota } from '../../types.ts';
import { validateQuota, validateQuotaStatus, validateQuotaUpdate } from './validation.ts';

const isLimit = (name: string): boolean => name.startsWith('limits.');

function usage(quota: ResourceQuota, displayed: (name: string) => boolean): string {
  const hard = quota.status?.hard ?? {};
  return Object.keys(hard)
    .filter(displayed)
    .sort()
    .map((name) => `${name}: ${formatQuantityCell(quota.status?.used?.[name])}/${formatQuantityCell(hard[name])}`)
    .join(', ');
}

export const resourceQuota: Kind<ResourceQuota> = {
  resource: 'resourcequotas',
  validate: validateQuota,
  validateUpdate: validateQuotaUpdate,
  validateStatusUpdate: validateQuotaStatus,
  row: (object, { now }) => [
    object.metadata.name,
    usage(object, (name) => !isLimit(name)),
    usage(object, isLimit),
    ageOf(object, now),
  ],
};
