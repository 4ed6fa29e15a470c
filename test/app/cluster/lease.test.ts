// Tests a lease whose cluster has a deadline: the state at the deadline is preserved regardless of later commands.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { ClusterLease, withLease } from '#app/cluster/lease.ts';
import { SaveFile } from '#app/store/saveFile.ts';
import { FakeCluster, type FakeClusterState } from '../store/fakeCluster.ts';

/** A fake cluster that records an entry every ten ticks. */
class Busy extends FakeCluster {
  override advance(until: number): void {
    for (let at = Math.ceil((this.now + 1) / 10) * 10; at <= until; at += 10) this.state.names.push(`at ${at}`);
    super.advance(until);
  }
}

const root = mkdtempSync(join(tmpdir(), 'lease-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

let wall = 1_000;
let folder = '';
beforeEach(() => {
  wall = 1_000;
  folder = mkdtempSync(join(root, 'home-'));
});

/** Opens the lease as a new process would. */
const opened = () =>
  new ClusterLease<FakeClusterState, Busy>(
    join(folder, 'lab'),
    {
      createState: (now) => ({ sim: { now }, names: [] }),
      instantiate: (state) => new Busy(state),
      pack: (state) => [JSON.stringify(state)],
      unpack: ([line]) => JSON.parse(line as string),
    },
    () => wall,
  );
const type = (name: string, lease = opened()) => withLease(lease, () => lease.cluster.state.names.push(name));
const kept = (): FakeClusterState | undefined => {
  const [line] = new SaveFile(folder, 'cluster').read()?.lines ?? [];
  return line === undefined ? undefined : JSON.parse(line);
};

it('the snapshot excludes commands run after the deadline, even if they started before it', () => {
  opened().replaceCluster({ sim: { now: 0 }, names: [] }, { end: { wall: 1_025, folder } });
  type('in time');
  const waits = opened();
  wall = 1_024;
  waits.resume();
  waits.suspend();
  expect(kept()).toBeUndefined();
  wall = 1_047;
  type('too late', waits);
  const atEnd = { sim: { now: 25 }, names: ['in time', 'at 10', 'at 20'] };
  expect(kept()).toEqual(atEnd);
  wall = 1_060;
  type('later still');
  expect(kept()).toEqual(atEnd);
  const lease = opened();
  withLease(lease, () =>
    expect(lease.cluster.state.names).toEqual([
      'in time',
      'at 10',
      'at 20',
      'at 30',
      'at 40',
      'too late',
      'at 50',
      'at 60',
      'later still',
    ]),
  );
});

it('a read-only command also saves the snapshot, and a replacement cluster has no deadline', () => {
  opened().replaceCluster({ sim: { now: 0 }, names: [] }, { end: { wall: 1_005, folder } });
  opened().replaceCluster({ sim: { now: 0 }, names: [] });
  wall = 1_100;
  type('late');
  expect(kept()).toBeUndefined();
  opened().replaceCluster({ sim: { now: 0 }, names: [] }, { end: { wall: 1_105, folder } });
  wall = 1_200;
  withLease(opened(), () => {});
  expect(kept()).toEqual({ sim: { now: 5 }, names: [] });
});

/** A fake cluster that records when it slept. */
class Sleeper extends FakeCluster {
  sleep(until: number): void {
    if (until > this.now) this.state.names.push(`slept from ${this.now} until ${until}`);
    this.state.sim.now = Math.max(this.now, until);
  }
}

it('the cluster sleeps ten minutes after the last command, and keeps running if the clock is set back', () => {
  const minute = 60_000;
  const readAt = (at: number): FakeClusterState => {
    wall = at * minute;
    const lease = new ClusterLease<FakeClusterState, Sleeper>(
      join(folder, 'lab'),
      {
        createState: (now) => ({ sim: { now }, names: [] }),
        instantiate: (state) => new Sleeper(state),
        pack: (state) => [JSON.stringify(state)],
        unpack: ([line]) => JSON.parse(line as string),
      },
      () => wall,
    );
    return withLease(lease, () => structuredClone(lease.cluster.state));
  };
  readAt(100);
  // Read-only commands also count as activity.
  for (const at of [109, 118, 127]) expect(readAt(at)).toEqual({ sim: { now: at * minute }, names: [] });
  const slept = [`slept from ${137.5 * minute} until ${500 * minute}`];
  expect(readAt(500)).toEqual({ sim: { now: 500 * minute }, names: slept });
  expect(readAt(200)).toEqual({ sim: { now: 500 * minute }, names: slept });
  expect(readAt(203)).toEqual({ sim: { now: 503 * minute }, names: slept });
});
