// Suspends a host by shifting the pending deadlines of its kubelet and containers by the length of the suspension.
import type { Instant } from '#lib/sim/index.ts';
import type { ContainerSlot } from './podState.ts';
import type { HostState } from './state.ts';

/** The `next` time of a probe that is not scheduled. */
const never = Number.MAX_SAFE_INTEGER;

function postponeSlot(slot: ContainerSlot, later: (at: Instant) => Instant): void {
  const { run, pull } = slot;
  if (slot.retryAt !== undefined) slot.retryAt = later(slot.retryAt);
  // Shift the start as well, because the pull's duration is reported when it completes.
  if (pull && later(pull.until) !== pull.until)
    slot.pull = { from: pull.from + later(pull.until) - pull.until, until: later(pull.until) };
  if (run?.exit) run.exit.at = later(run.exit.at);
  if (run?.knownUntil !== undefined) run.knownUntil = later(run.knownUntil);
  for (const probe of Object.values(slot.probes)) if (probe.next !== never) probe.next = later(probe.next);
}

/** Shifts all deadlines after `from` by `span` milliseconds. */
export function postponeHostTimers(host: HostState, from: Instant, span: number): void {
  const later = (at: Instant): Instant => (at > from ? at + span : at);
  for (const pod of Object.values(host.pods)) {
    if (pod.mount) pod.mount.at = later(pod.mount.at);
    if (pod.sandbox) pod.sandbox.readyAt = later(pod.sandbox.readyAt);
    if (pod.stopping) pod.stopping.until = later(pod.stopping.until);
    for (const slot of Object.values(pod.containers)) postponeSlot(slot, later);
  }
  for (const candidate of Object.values(host.candidates ?? {})) {
    if (candidate.seen) candidate.seen.at += span;
    if (candidate.refusedSince !== undefined) candidate.refusedSince += span;
  }
}
