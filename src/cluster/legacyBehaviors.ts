// Gives the cluster of a task that an earlier release opened the behaviors that its saved solution depends on.
import type { HostState, LegacyBehavior } from '#linux/host/index.ts';

export function setLegacyBehaviors(
  hosts: readonly HostState[],
  behaviors: readonly LegacyBehavior[] | undefined,
): void {
  if (behaviors) for (const host of hosts) host.legacyBehaviors = [...behaviors];
}
