// A helper program for the store tests: its fake cluster is a list of names, and its commands append to the list.
import { writeFileSync } from 'node:fs';
import { ClusterLease, withLease } from '#app/cluster/lease.ts';
import { FakeCluster, type FakeClusterState } from './fakeCluster.ts';

const lease = new ClusterLease<FakeClusterState, FakeCluster>(process.argv[2] as string, {
  createState: (now) => ({ sim: { now }, names: [] }),
  instantiate: (state) => new FakeCluster(state),
  pack: (state) => [JSON.stringify(state)],
  unpack: ([line]) => JSON.parse(line as string),
});

function command(): void {
  const [, , , verb, name, marker] = process.argv;
  if (verb === 'add') withLease(lease, () => lease.cluster.state.names.push(name as string));
  if (verb === 'list') withLease(lease, () => process.stdout.write(`${lease.cluster.state.names.join('\n')}\n`));
  if (verb === 'forever')
    for (let i = 0; ; i++) {
      withLease(lease, () => lease.cluster.state.names.push(`${name}-${i}`));
      if (i === 0) writeFileSync(marker as string, '');
    }
}

command();
