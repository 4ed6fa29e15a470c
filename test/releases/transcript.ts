// Runs command lines on the control plane node of a new cluster of a given release.
import { releaseOf } from '#releases/index.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

/** Runs the lines in turn and returns their output, without klog's headers. */
export type RunLines = (...lines: string[]) => Promise<string>;

export async function logIn(release: string, profile: 'old' | 'standard' = 'standard'): Promise<RunLines> {
  const user = new TerminalDriver(initialClusterState(profile, releaseOf(release)));
  await user.type('ssh controlplane');
  return async (...lines) => {
    let output = '';
    for (const line of lines) output += (await user.type(line)).replace(/^.*\n/, '');
    return output.replace(/^([IWE])\d{4} .*?\] /gm, '$1] ');
  };
}

/** Returns the output of the same lines on v1.36 and v1.37. */
export const compareReleases = (...lines: string[]): Promise<string> => runOnEach(['1.36', '1.37'], lines);

export async function runOnEach(releases: string[], lines: string[]): Promise<string> {
  let output = '';
  for (const release of releases) output += `# v${release}\n${await (await logIn(release))(...lines)}`;
  return output;
}

/** Returns a command line that creates the object. */
export const create = (apiVersion: string, kind: string, name: string, fields: object, flags = ''): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields })}' | kubectl create -f - ${flags}`;

export const createPod = (name: string, spec: object, container: object = {}, flags = ''): string =>
  create('v1', 'Pod', name, { spec: { containers: [{ name: 'main', image: 'nginx', ...container }], ...spec } }, flags);

export const createStatefulSet = (spec: object = {}): string =>
  create('apps/v1', 'StatefulSet', 'db', {
    spec: {
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'db', image: 'nginx' }] } },
      ...spec,
    },
  });
