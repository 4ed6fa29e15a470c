// Pod records that are parsed from a save file only when they are used. Most commands use none of a host's ordinary Pods.
import { defineDeferred, findDeferredSource } from '#lib/deferred.ts';
import type { HostPod } from './podState.ts';
import type { HostState } from './state.ts';

type HostPods = HostState['pods'];

/** The file name of the program that each container runs, by container name. */
export type PodPrograms = Record<string, string>;

/** A Pod without cluster components, API clients and containers that make network calls. */
interface DeferredPod {
  /** The record as JSON. */
  line: string;
  programs: PodPrograms;
}

export function deferPod(pods: HostPods, uid: string, pod: DeferredPod): void {
  defineDeferred(pods, uid, pod, () => JSON.parse(pod.line));
}

export const findDeferredPod = (pods: HostPods, uid: string): DeferredPod | undefined =>
  findDeferredSource(pods, uid) as DeferredPod | undefined;

/** Tests the Pods that are not deferred, which include all that make network calls. */
export function hasLoadedPod({ pods }: HostState, matches: (pod: HostPod) => boolean): boolean {
  for (const uid in pods) {
    const pod = findDeferredPod(pods, uid) ? undefined : pods[uid];
    if (pod && matches(pod)) return true;
  }
  return false;
}
