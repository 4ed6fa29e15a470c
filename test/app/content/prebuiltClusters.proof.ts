// Tests that a cluster prebuilt in the package looks as if it had been created when the user starts it.
import { expect, it } from 'vitest';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { Cluster } from '#cluster/index.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { prepareLab } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { currentRelease } from '#releases/index.ts';

const built = Date.parse('2026-12-31T23:30:00Z');

it.each(['2027-01-01T00:10:00Z', '2027-02-14T08:30:00Z'])(
  'a cluster built at the end of a year and started at %s',
  { tags: ['nightly'] },
  (startedAt) => {
    const made = Cluster.settled({ profile: 'standard', release: currentRelease, now: built });
    const state = unpackCluster(timeShiftSavedCluster(packCluster(made), made, Date.parse(startedAt)));
    const kubeletEntries = state.hosts.flatMap((host) => host.journal ?? []).filter(({ from }) => from === 'kubelet');
    expect(kubeletEntries.length).toBeGreaterThan(3);
    for (const { at, text } of kubeletEntries) {
      const [, month, day, time] = /^[IWE](\d\d)(\d\d) (\S+)000 /.exec(text) ?? [];
      expect(`${new Date(at).getUTCFullYear()}-${month}-${day}T${time}Z`).toBe(new Date(at).toISOString());
    }
    const containerLogs = state.hosts.flatMap(({ files }) => Object.values(files).map(({ text }) => text)).join('\n');
    const stamps = [...containerLogs.matchAll(/^\d{4}-(\d\d)-(\d\d)T(\d\d:\d\d)\S+ stderr F [IWE](\d{4} \d\d:\d\d)/gm)];
    expect(stamps.length).toBeGreaterThan(3);
    for (const [, month, day, time, klogTime] of stamps) expect(klogTime).toBe(`${month}${day} ${time}`);
  },
);

it('the admission webhook of a cluster works when it is started before the time of its build', () => {
  const made = Cluster.settled({ profile: 'ing', release: currentRelease, now: built });
  const state = unpackCluster(timeShiftSavedCluster(packCluster(made), made, Date.parse('2026-06-01T00:00:00Z')));
  const setup = { prepare: ['kubectl create ingress shop --class nginx --rule shop.example/=shop:80'], files: {} };
  expect(() => prepareLab(setup, createLabWorld(new Cluster(state, true)))).not.toThrow();
});
