// A test Pod that repeats a request forever would run again in every copy of an incident, for all the minutes that its
// checks look ahead. Those checks test with Pods of their own, so the copies do without such a loop.
import type { ClusterState } from '#cluster/index.ts';

/** The result shares its contents with `state`, so use it only to make copies. */
export const pauseClientLoops = (state: ClusterState): ClusterState => ({
  ...state,
  hosts: state.hosts.map((host) => ({ ...host, pausesClientLoops: true })),
});
