// Tests which starting states the cache can shift to a later time.
import { expect, it } from 'vitest';
import { chooseDeployedTime } from '#app/content/deployedClusters.ts';
import { readDrills, readIncidentCatalog, readLab } from '#app/content/labs.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { generateTask } from '#practice/families/index.ts';
import { declaredReleaseOf, generateIncident, type Lab } from '#practice/labs/index.ts';
import { deployApplication } from '#practice/runner/incidents/application.ts';
import { createDrillInput } from '#practice/session/starts/index.ts';
import { loadOrPrepareStart } from '#practice/session/starts/setup.ts';
import { CachingHome, hour, minute, passTime, setUpCachingHomes } from './cachingHome.ts';
import { expectEqualAfter, inputOf, taskInputOf } from './equality.property.ts';

setUpCachingHomes();

function requireLab(lab: Lab | undefined): Lab {
  if (!lab) throw new Error('no such lab');
  return lab;
}

const days = 3 * 24 * hour + 76 * minute + 7000;

it('a lab with a baseline is shifted by days', () => {
  expect(expectEqualAfter(days, inputOf(requireLab(readLab('ca-rbac-node-viewers'))))).toBe(true);
});

it('an exam task is shifted by minutes', () => {
  expect(expectEqualAfter(25 * minute, taskInputOf(requireLab(readLab('st-rebind-released'))))).toBe(true);
});

it('a drill is shifted by hours', () => {
  const [drill] = readDrills();
  expect(drill && expectEqualAfter(5 * hour, createDrillInput(drill, 0))).toBe(true);
});

it('a generated task is shifted into the next year', () => {
  expect(expectEqualAfter(300 * 24 * hour, inputOf(generateTask({ family: 'gen-rbac', level: 2, seed: 1 })))).toBe(
    true,
  );
});

it('an incident is prepared again once its clock would be behind', { tags: ['nightly'] }, () => {
  const incident = requireLab(generateIncident(readIncidentCatalog(), { level: 1, seed: 3 }));
  expect(expectEqualAfter(days, inputOf(incident))).toBe(false);
});

it('an incident on a prebuilt application has the same age whenever it is opened', { tags: ['nightly'] }, () => {
  const lab = requireLab(generateIncident(readIncidentCatalog(), { level: 1, seed: 3 }));
  const home = new CachingHome();
  const { store } = home;
  const built = deployApplication(
    store.createCluster(lab.profile, declaredReleaseOf(lab)),
    lab.incident?.manifest ?? '',
  );
  store.loadDeployedCluster = () => {
    home.setups += 1;
    return unpackCluster(timeShiftSavedCluster(packCluster(built), built, chooseDeployedTime(built.sim.now)));
  };
  home.setups = 0;
  passTime(built.sim.now - Date.now() + 5 * hour);
  const open = (): { minutes: number; isAhead: boolean } => {
    const { state } = loadOrPrepareStart(store, inputOf(lab));
    const faultsAt = state.sim.sleeps?.find(([from, until]) => until - from > 30 * minute)?.[1] ?? 0;
    return { minutes: Math.round((state.sim.now - faultsAt) / minute), isAhead: state.sim.now >= Date.now() };
  };
  const setups = [0, 8, 4, 23, 17].map((minutes) => {
    passTime(minutes * minute);
    expect(open()).toEqual({ minutes: 11, isAhead: true });
    return home.setups;
  });
  expect(setups).toEqual([1, 1, 2, 3, 4]);
});

it.each([
  ['a CronJob', 'kubectl create cronjob tick --image=busybox --schedule="0 * * * *" -- true'],
  ['a restarted Deployment', 'kubectl -n kube-system rollout restart deployment coredns'],
  ['a date', 'ssh controlplane "date > /root/date"'],
  ['a date in a name', 'ssh controlplane "touch /root/backup-$(date +%F)"'],
  ['seconds since the epoch', 'ssh controlplane "date +%s > /root/date"'],
  ['a date in a Secret', 'ssh controlplane "kubeadm token create"'],
  ['a token', 'ssh controlplane "kubectl create token default > /root/token"'],
  ['a certificate', 'ssh controlplane "kubeadm certs renew apiserver"'],
  ['an archive', 'ssh controlplane "tar czf /root/pki.tgz /etc/kubernetes/pki"'],
  ['a fixed date near the present', 'kubectl annotate namespace default due=2026-04-07T18:00:00Z'],
])('a state with %s is not shifted', (_, step) => {
  const lab = { ...requireLab(readLab('ca-rbac-node-viewers')), prepare: [step], checks: [] };
  expect(expectEqualAfter(hour, inputOf(lab))).toBe(false);
});
