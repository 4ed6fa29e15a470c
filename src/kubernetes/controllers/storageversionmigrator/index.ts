// Carries out a StorageVersionMigration by sending an empty patch for every object of its resource, so that the API
// server stores the object with the current encryption key. Mirrors pkg/controller/storageversionmigrator.
import { parseTime } from '#lib/json.ts';
import type { RequeueAt } from '#lib/sim/index.ts';
import { formatTime } from '../../apimachinery/object.ts';
import { ApiError, isReason } from '../../apimachinery/status.ts';
import { formatGroupResource } from '../../apis/resources.ts';
import type { StorageVersionMigration } from '../../apis/types.ts';
import type { Client, Component, ComponentContext } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { allResources } from '../shared/resources.ts';

const resource = 'storageversionmigrations.storagemigration.k8s.io';
/** How long a new custom resource may take to appear in discovery, in milliseconds. */
const discoveryTimeout = 60_000;
const reasons = {
  Running: 'StorageVersionMigrationInProgress',
  Succeeded: 'StorageVersionMigrationSucceeded',
  Failed: 'StorageVersionMigrationFailed',
};

interface MigrationResult {
  resourceVersion?: string | undefined;
  /** The message of each condition. The migration has ended, so Running is False. */
  messages: Partial<Record<keyof typeof reasons, string>>;
}

/** Upstream patches without a rate limit that a small cluster would reach, so this does not yield. */
function migrateObjects(client: Client, target: string): MigrationResult {
  const { items, metadata } = client.listWithMeta(target);
  const { resourceVersion } = metadata;
  for (const [done, object] of items.entries()) {
    try {
      client.patch(target, object.metadata.name, object.metadata.namespace, {}, { type: 'merge' });
    } catch (error) {
      if (!(error instanceof ApiError) || error.code >= 500) throw error;
      if (isReason(error, 'NotFound')) continue;
      const left = `${items.length - done}/${items.length}`;
      const Running = `The migration is running, ${left} objects not yet migrated`;
      const Failed = `${left} not yet migrated. migration encountered unhandled error: ${error.message}`;
      return { resourceVersion, messages: { Running, Failed } };
    }
  }
  const progress = items.length > 0 ? `, ${items.length} objects verified migrated` : '';
  return {
    resourceVersion,
    messages: { Running: `The migration is running${progress}`, Succeeded: 'Migration completed' },
  };
}

function syncMigration(migration: StorageVersionMigration, { client, now }: ComponentContext): RequeueAt {
  if (migration.status?.conditions?.some(({ type, status }) => type !== 'Running' && status === 'True'))
    return undefined;
  const target = formatGroupResource(migration.spec.resource);
  const isServed = allResources(client).some((each) => each.resource === target);
  const deadline = parseTime(migration.metadata.creationTimestamp) + discoveryTimeout;
  if (!isServed && now < deadline) return Math.min(deadline, now + 5000);

  const { resourceVersion, messages }: MigrationResult = isServed
    ? migrateObjects(client, target)
    : { messages: { Failed: 'resource does not exist in discovery' } };
  const conditions = Object.entries(messages).map(([type, message]) => ({
    type,
    status: type === 'Running' ? 'False' : 'True',
    lastTransitionTime: formatTime(now),
    reason: reasons[type as keyof typeof reasons],
    message,
  }));
  client.updateStatus(resource, client.get(resource, migration.metadata.name), (draft) => {
    draft.status = { conditions, ...(resourceVersion ? { resourceVersion } : {}) };
  });

  return undefined;
}

export const storageVersionMigrator: Component = {
  name: 'storage-version-migrator-controller',
  credential: controllerCredential('storage-version-migrator-controller'),
  feature: 'storageVersionMigrator',
  watches: [{ resource }],
  reconcile(name, context) {
    const migration = context.client.find(resource, name);
    return migration && syncMigration(migration, context);
  },
};
