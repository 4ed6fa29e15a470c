// Proposes repairs for the configuration files that a fault changed, added or removed.
import { stringify } from 'yaml';
import type { ClusterState } from '#cluster/index.ts';
import { tryOr } from '#lib/errors.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { exists, type HostState, readFile } from '#linux/host/index.ts';
import type { CandidateKind } from '#practice/labs/incidents/types.ts';
import {
  type CandidateRepair,
  deleteLines,
  findChangedWord,
  listOwnLines,
  omitFields,
  probeFields,
  replaceWord,
  withInput,
} from './candidate.ts';

const configuration = /^\/(etc|usr\/lib\/systemd)\/|^\/var\/lib\/kubelet\/(config\.yaml|pki\/)/;
const manifests = '/etc/kubernetes/manifests/';
const settings = /^\/etc\/kubernetes\/(manifests\/|[\w-]+\.conf$)|^\/var\/lib\/kubelet\/config\.yaml$/;

const listPaths = (host: HostState): string[] => Object.keys(host.files).filter((path) => configuration.test(path));

const write = (host: HostState, path: string, text: string): string =>
  withInput(`ssh ${host.name} 'sudo tee ${path} > /dev/null'`, text);

/** Restarts what reads the file. The kubelet also forgets its back-offs. */
const reload = ({ name }: HostState, path: string): string =>
  `ssh ${name} 'sudo systemctl daemon-reload; ${path.includes('containerd') ? 'sudo systemctl restart containerd; ' : ''}${
    path.includes('sysctl') ? 'sudo sysctl --system; ' : ''
  }sudo systemctl restart kubelet'`;

/** Rewrites every file with settings that `edit` changes. */
const editSettings = (host: HostState, edit: (text: string) => string, except?: string): string[] =>
  listPaths(host)
    .filter((path) => settings.test(path) && path !== except)
    .flatMap((path) => {
      const text = readFile(host, path) ?? '';
      return edit(text) === text ? [] : [write(host, path, edit(text))];
    });

function changeOtherSide(host: HostState, path: string, healthy: string, broken: string): [CandidateKind, string[]][] {
  const [right, wrong] = findChangedWord(healthy, broken) ?? [];
  if (!right || !wrong) return [];
  if (!right.startsWith('/'))
    return [['other-side', editSettings(host, (text) => replaceWord(text, right, wrong), path)]];
  if (exists(host, wrong)) return [];
  const create = (command: string): string[] => [
    `ssh ${host.name} 'sudo mkdir -p $(dirname ${wrong}); sudo ${command} ${right} ${wrong}'`,
  ];
  return [
    ['other-side', create('ln -s')],
    ['copy-file', create('cp -a')],
  ];
}

function proposeForFile(before: HostState, host: HostState, path: string): [CandidateKind, string[]][] {
  const healthy = readFile(before, path) ?? '';
  const broken = readFile(host, path);
  if (broken === undefined) {
    const stem = path.replace(/\.(crt|key)$/, '.');
    const deleteReferences = (text: string): string =>
      deleteLines(
        text,
        text.split('\n').filter((line) => line.includes(stem)),
      );
    return [['delete-line', editSettings(host, deleteReferences)]];
  }
  const lines = listOwnLines(broken, healthy);
  const kind = listOwnLines(healthy, broken).length === 0 ? 'delete-addition' : 'delete-line';
  const pod = path.startsWith(manifests) && tryOr(() => parseYaml(broken), undefined);
  const without = (fields: string[]): string[] => (pod ? [write(host, path, stringify(omitFields(pod, fields)))] : []);
  return [
    [kind, lines.length > 0 ? [write(host, path, deleteLines(broken, lines))] : []],
    ...changeOtherSide(host, path, healthy, broken),
    ['remove-probes', without(probeFields)],
    ['remove-resources', lines.some((line) => /^ *(cpu|memory):/.test(line)) ? without(['resources']) : []],
  ];
}

/** The shortcuts for a kubelet whose kubeconfig or credentials are damaged. */
function proposeForCredentials(host: HostState): [CandidateKind, string[]][] {
  const path = '/etc/kubernetes/kubelet.conf';
  const insecure = readFile(host, path)?.replace(/certificate-authority(-data)?: .*/, 'insecure-skip-tls-verify: true');
  const copy = `ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh ${host.name} 'sudo tee ${path} > /dev/null'`;
  return [
    ['skip-verification', insecure ? [write(host, path, insecure)] : []],
    ['admin-conf', [copy]],
  ];
}

export function proposeFileRepairs(healthy: ClusterState, broken: ClusterState): CandidateRepair[] {
  const candidates = broken.hosts.flatMap((host, i) => {
    const before = healthy.hosts[i] ?? host;
    return [...new Set([...listPaths(before), ...listPaths(host)])]
      .filter((path) => readFile(before, path) !== readFile(host, path))
      .flatMap((path) =>
        [
          ...proposeForFile(before, host, path),
          ...(/kubelet\.conf$|kubelet\/pki\//.test(path) ? proposeForCredentials(host) : []),
        ].flatMap(([kind, commands]) =>
          commands.length > 0 ? [{ kind, script: [...commands, reload(host, path)].join('\n') }] : [],
        ),
      );
  });
  return [...new Map(candidates.map((candidate) => [candidate.script, candidate])).values()];
}
