// The notice that follows a real tool's error when the cause is a limit of the lab. Each `explain` function takes a name
// that was not found, and returns undefined if a real system would not find it either. cluster/coverage.ts combines
// these with what is simulated.
import { shortRepositoryOf } from '../formats/imageReference.ts';
import { basePrograms, charts, hostPrograms, images, kubectlPlugins, packages, sites } from './names.ts';
import { formatLimitNotice, helmAdvice } from './notice.ts';

export { formatLimitNotice };

/** Most real images lack the programs that are installed separately, so in a container they get no notice. */
export function explainMissingProgram(name: string, location: 'host' | 'container' = 'host'): string | undefined {
  if (basePrograms.includes(name)) return formatLimitNotice(name);
  const found = location === 'host' ? hostPrograms.find(([names]) => names.includes(name)) : undefined;
  return found && formatLimitNotice(name, found[1]);
}

const labCommands = 'check drill exam hint labs next progress review skip solution start status stop submit task';

/** For a command of cka-lab that was typed without the program's name. */
export function suggestLabCommand(name: string): string | undefined {
  if (name === 'why') return 'cka-lab: To trace a failure, run "cka-lab why".\n';
  return labCommands.split(' ').includes(name) ? `cka-lab: Did you mean "cka-lab ${name}"?\n` : undefined;
}

export const explainMissingKubectlPlugin = (name: string): string | undefined =>
  kubectlPlugins.includes(name)
    ? formatLimitNotice(`the kubectl plugin ${name}`, 'Run "kubectl --help" to list the built-in commands.')
    : undefined;

export const explainMissingPackage = (name: string): string | undefined =>
  packages.includes(name)
    ? formatLimitNotice(
        `the package ${name}`,
        name === 'helm' ? helmAdvice : 'Run "apt-cache search ." to list the simulated packages.',
      )
    : undefined;

export const explainMissingChart = (name: string): string | undefined =>
  charts.includes(name)
    ? formatLimitNotice(`the chart ${name}`, 'Run "helm search hub" to list the simulated charts.')
    : undefined;

export const formatSandboxImageNotice = (reference: string): string =>
  formatLimitNotice(
    `the image ${shortRepositoryOf(reference)}`,
    'Run "cka-lab cluster placeholders on" to run a placeholder instead.',
  );

export const formatImageNotice = (reference: string): string =>
  formatLimitNotice(
    `the image ${shortRepositoryOf(reference)}`,
    'Use a common image such as nginx, httpd, redis or busybox.',
  );

export function explainMissingImage(reference: string): string | undefined {
  return images.includes(shortRepositoryOf(reference)) ? formatImageNotice(reference) : undefined;
}

/** Whether a hostname belongs to a real site that guides download from. */
export const isKnownSite = (host: string): boolean => sites.some((site) => host === site || host.endsWith(`.${site}`));

/**
 * The Kubernetes release server. It does not resolve, so a client that looks up the latest version falls back to its
 * local one.
 */
export const releaseServer = 'dl.k8s.io';

export const explainUnresolvedHost = (host: string): string | undefined =>
  host === releaseServer ? formatLimitNotice(host, 'Install kubeadm, kubelet and kubectl with apt-get.') : undefined;
