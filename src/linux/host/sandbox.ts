// Stops a Pod's sandbox. The Pod loses its IP, but the runtime still lists the stopped sandbox.
import type { HostPod } from './podState.ts';

export function stopSandbox(pod: HostPod): void {
  if (pod.sandbox) pod.stopped = pod.sandbox;
  delete pod.sandbox;
}
