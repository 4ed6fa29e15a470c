// What Killercoda provides to every scenario: the cluster of its backend, a few files, and links to ports.
import { profiles } from '#cluster/profiles/names.ts';
import { escapeRegExp } from '#lib/strings.ts';
import type { Lab, LabHostFile } from '../index.ts';

const [controlPlane, worker] = profiles.playground2.nodes.map(({ name, address }) => ({ name, address })) as [
  { name: string; address: string },
  { name: string; address: string },
];

export const loginHost = controlPlane.name;

export const logDirectory = '/var/log/killercoda';

export function chooseProfile(imageId: string | undefined, warnings: string[]): Lab['profile'] {
  if (imageId === undefined) warnings.push('index.json names no backend. The scenario runs on a kubeadm cluster.');
  else if (!imageId.startsWith('kubernetes-kubeadm-'))
    warnings.push(
      `The backend ${imageId} is not supported: cka-lab simulates only kubeadm clusters. The scenario runs on one instead, and may not work.`,
    );
  return imageId?.includes('2nodes') ? 'playground2' : 'playground1';
}

/** Returns undefined if the cluster has no such host. */
export function hostOfAssets(name: string, profile: Lab['profile']): string | undefined {
  if (name === 'host02' || name === worker.name) return profile === 'playground2' ? worker.name : undefined;
  return ['host01', 'client', controlPlane.name].includes(name) ? controlPlane.name : undefined;
}

/** No port is opened on the user's computer, so a link becomes the address at which curl reaches it on the hosts. */
export const replaceTrafficLinks = (text: string): string =>
  text
    .replace(
      /\{\{ *TRAFFIC_HOST([12])_(\d+) *\}\}/g,
      (_, host: string, port: string) => `http://${(host === '1' ? controlPlane : worker).address}:${port}`,
    )
    .replace(/\{\{ *TRAFFIC_SELECTOR *\}\}/g, `http://${controlPlane.address}:PORT`);

const controlPlaneTaint = 'node-role.kubernetes.io/control-plane:NoSchedule';
const removesTaint = /\btaint\b[^\n]{0,200}node-role\.kubernetes\.io\/control-plane=?(?::NoSchedule)?-(?![\w-])/;

/** `texts` are the scenario's scripts and pages. */
export function listPlatformSetup(profile: Lab['profile'], texts: readonly string[]): string[] {
  // Removing a taint that is not there is an error, which would abort such a scenario's setup.
  const expectsTaint = profile === 'playground2' && texts.some((text) => removesTaint.test(text));
  return expectsTaint ? [`kubectl taint node ${loginHost} ${controlPlaneTaint}`] : [];
}

const readyMarkers = ['/ks/.k8sfinished', '/ks/.initfinished'];
/** The scripts with which scenarios wait for the platform. Here the cluster is ready before any script starts. */
const waitScripts = ['/ks/wait-init.sh', '/ks/wait-background.sh', '/ks/k8s.sh'];

/** Returns Killercoda's own files, each with its contents. The scenario's assets replace them. */
export function listPlatformFiles(texts: readonly string[]): (LabHostFile & { text: string })[] {
  // A marker that the scenario creates itself must not be there before its setup has finished.
  const isCreated = (path: string): boolean => {
    const command = new RegExp(`(?:touch|>) *["']?${escapeRegExp(path)}`);
    return texts.some((text) => command.test(text));
  };
  const entry = (path: string, text: string, mode = '0644') => ({ file: path, host: loginHost, path, mode, text });
  return [
    entry('/etc/killercoda/host', `http://${controlPlane.address}:PORT\n`),
    ...['/ks', logDirectory].map((directory) => entry(`${directory}/.keep`, '')),
    // The alias k exists only in interactive shells.
    entry('/usr/local/bin/k', '#!/bin/bash\nexec kubectl "$@"\n', '0755'),
    ...readyMarkers.filter((path) => !isCreated(path)).map((path) => entry(path, '')),
    ...waitScripts.filter((path) => !isCreated(path)).map((path) => entry(path, '#!/bin/bash\n', '0755')),
  ];
}
