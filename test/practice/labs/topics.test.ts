// Tests the words that name a topic, with the built-in skills and pages.
import { expect, it } from 'vitest';
import { readPages, readSkills } from '#app/content/labs.ts';
import { findCompetencies, findTopics } from '#practice/labs/index.ts';

const catalog = { skills: readSkills, pages: readPages };

/** A word in parentheses is the focus, and a bar separates the meanings of an ambiguous text. */
const resolve = (text: string): string =>
  findTopics(catalog, text)
    .map(
      ({ skills, domain, focus }) => `${domain ?? skills.map(({ id }) => id).join(' ')}${focus ? ` (${focus})` : ''}`,
    )
    .join(' | ');

it.each([
  ['gateways', 'gateways'],
  ['etcd', 'etcd etcd-backup'],
  ['Etcd Backup', 'etcd-backup'],
  ['storage', 'storage'],
  ['Services & Networking', 'services-networking'],
  ['scheduling', 'workloads-scheduling (scheduling)'],
  ['gateway', 'gateways http-routes'],
  ['netpol', 'network-policies egress-policies'],
  ['NetworkPolicies', 'network-policies egress-policies'],
  ['service', 'services external-services endpoints'],
  ['pod', 'pods'],
  ['core dns', 'coredns'],
  ['nodeport', 'external-services (nodeport)'],
  ['priorityclass', 'pod-placement (priorityclass)'],
  ['sts', 'daemonsets-statefulsets (statefulset)'],
  ['limits', 'resources (limit)'],
  ['node', 'node-health (node)'],
  ['upgrade', 'cluster-upgrade (upgrade)'],
  ['cni', 'extension-interfaces (cni)'],
  ['certs', 'certificates (cert)'],
  ['restore etcd', 'etcd-backup (restore etcd)'],
  ['pod scheduling', 'pod-placement (pod scheduling)'],
  ['certificate renewal', 'certificates'],
  ['인그레스', 'ingress'],
  ['네트워크 정책', 'network-policies egress-policies'],
  ['스케줄링', 'workloads-scheduling (schedul)'],
  ['tls', 'secrets (tls) | ingress (tls)'],
  ['namespace', ''],
  ['ts-kubelet-stoped', ''],
  [' ', ''],
])('reads %j as %j', (text, topic) => {
  expect(resolve(text).split(' | ').sort()).toEqual(topic.split(' | ').sort());
});

it('reads the ID and the title of every skill as a topic that has it', () => {
  const missed = readSkills().filter((skill) =>
    [skill.id, skill.title].some((text) => {
      const topics = findTopics(catalog, text);
      return topics.length !== 1 || !topics[0]!.skills.some(({ id }) => id === skill.id);
    }),
  );
  expect(missed).toEqual([]);
});

it('takes every matching competency', () => {
  const names = [...new Set(readSkills().map(({ competency }) => competency))];
  expect(['ingress', 'netpol', 'tls'].map((text) => findCompetencies(catalog, text, names).length)).toEqual([2, 1, 2]);
});
