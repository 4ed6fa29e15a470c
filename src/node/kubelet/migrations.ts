// Upgrades the records of Pods that early builds saved.

import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { getOwn } from '#lib/json.ts';
import type { HostState } from '#linux/host/index.ts';
import { backfillConfig } from '../runtime/migrations.ts';
import { podForRecord } from './catchUp.ts';
import { allContainers, createPodSyncContext, type KubeletContext } from './podSyncContext.ts';
import { buildContainerConfig, buildSandboxConfig } from './runtimeConfig.ts';

/** Adds the CRI configurations that sandboxes and containers lack. `pods` are those of the API. */
export function addRuntimeConfigs(host: HostState, pods: readonly KubeObject[], context: KubeletContext): void {
  for (const record of Object.values(host.pods)) {
    const pod = record.manifest
      ? podForRecord(host, record, context)
      : pods.find(({ metadata }) => metadata.uid === record.uid);
    if (!pod) continue;

    const sync = createPodSyncContext(host, pod as Pod, record, context);
    backfillConfig(record.sandbox, () => buildSandboxConfig(sync));
    for (const container of allContainers(sync.spec)) {
      const slot = getOwn(record.containers, container.name);
      if (slot) backfillConfig(slot.run, () => buildContainerConfig(sync, container, slot.restarts));
    }
  }
}
