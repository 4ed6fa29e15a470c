// A starting state from the cache equals the one that a setup produces at the time when it is opened.
import { describe, expect, it } from 'vitest';
import { chooseDeployedTime } from '#app/content/deployedClusters.ts';
import { readDrills, readIncidentCatalog, readLab, readLabs } from '#app/content/labs.ts';
import { packCluster, unpackCluster } from '#app/store/pack.ts';
import { timeShiftSavedCluster } from '#cluster/timeShift.ts';
import { declaredReleaseOf, drawValues, generateIncident, type Lab, withValues } from '#practice/labs/index.ts';
import { generateTask } from '#practice/families/index.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { labForTask, nameClusterHosts } from '#practice/session/exams/hosts.ts';
import { deployApplication } from '#practice/runner/incidents/application.ts';
import type { StartInput } from '#practice/session/starts/cache.ts';
import { createDrillInput, createTaskInput } from '#practice/session/starts/index.ts';
import { loadOrPrepareStart } from '#practice/session/starts/setup.ts';
import { fullTier } from '../../../sampling.ts';
import {
  CachingHome,
  describeStart,
  hour,
  minute,
  passTime,
  setUpCachingHomes,
  withoutDrawnValues,
} from './cachingHome.ts';

setUpCachingHomes();

const inputOf = (lab: Lab): StartInput => ({ lab: withValues(lab, drawValues(lab, 0)) });

function requireLab(lab: Lab | undefined): Lab {
  if (!lab) throw new Error('no such lab');
  return lab;
}

function taskInputOf(template: Lab): StartInput {
  const values = drawValues(template, 0);
  const task = { n: 1, host: 'cka1234', hostnames: nameClusterHosts(withValues(template, values), 'cka1234') };
  return createTaskInput(labForTask(template, { ...task, values }), task, [task, { n: 2, host: 'cka5678' }]);
}

/** Prepares a state, and opens it at once and after `span`. Returns whether the cache served the later one. */
function expectEqualAfter(span: number, input: StartInput): boolean {
  const home = new CachingHome();
  const first = describeStart(loadOrPrepareStart(home.store, input));
  expect(describeStart(loadOrPrepareStart(home.store, input))).toEqual(first);
  expect(home.setups).toBe(1);
  passTime(span);
  const later = describeStart(loadOrPrepareStart(home.store, input));
  if (home.setups > 1) return false;
  const fresh = describeStart(loadOrPrepareStart({ ...home.store, starts: undefined }, input));
  expect(withoutDrawnValues(later)).toEqual(withoutDrawnValues(fresh));
  return true;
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

it('an incident is prepared again once its clock would be behind', () => {
  const incident = requireLab(generateIncident(readIncidentCatalog(), { level: 1, seed: 3 }));
  expect(expectEqualAfter(days, inputOf(incident))).toBe(false);
});

it('an incident on a prebuilt application has the same age whenever it is opened', () => {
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

describe('after days', () => {
  for (const [i, lab] of readLabs().entries())
    it(lab.id, fullTier(lab.id), () => void expectEqualAfter(days, i % 4 === 0 ? taskInputOf(lab) : inputOf(lab)));
  for (const { id } of listTaskFamilies())
    it(id, fullTier(id), () => void expectEqualAfter(days, inputOf(generateTask({ family: id, level: 3, seed: 3 }))));
  for (const drill of readDrills().filter((_, i) => i % 4 === 1))
    it(drill.id, fullTier(drill.id), () => void expectEqualAfter(days, createDrillInput(drill, 0)));
});
