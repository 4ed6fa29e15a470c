// A fake cluster for the store tests, whose state is a list of names.
import type { LeasedCluster } from '#app/cluster/lease.ts';

export interface FakeClusterState {
  sim: { now: number };
  names: string[];
}

export class FakeCluster implements LeasedCluster<FakeClusterState> {
  constructor(readonly state: FakeClusterState) {}
  get now(): number {
    return this.state.sim.now;
  }
  advance(until: number): void {
    this.state.sim.now = Math.max(this.now, until);
  }
}
