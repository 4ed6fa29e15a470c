// Images that only the tasks and tutorials on kubernetes.io use.
import { parseArgvFlags } from '#linux/host/index.ts';
import { createFailingProgram } from '../serving.ts';
import type { Image, ProgramFactory } from './image.ts';
import { mysql } from './mysql.ts';
import { nginx } from './nginx/index.ts';
import { createServerProgram } from './server.ts';
import { formatKlogPrefix } from './timestamps.ts';

/** nginx that serves the TLS configuration mounted into it. */
export const nginxHttps: Image = {
  ...nginx,
  repositories: {
    'bprashanth/nginxhttps': { tags: /^1\.0$/, megabytes: 54 },
    'ymqytw/nginxhttps': { tags: /^1\.5$/, megabytes: 54 },
  },
  entrypoint: [],
};

/** An OCI artifact for image volumes. It has no program. */
export const crioArtifact: Image = {
  repositories: { 'quay.io/crio/artifact': { tags: /^v[12]$/, megabytes: 0.01 } },
  system: 'scratch',
  files: { '/dir/file': '1\n', '/file': '2\n' },
};

/** The sidecar of the replicated MySQL example. It has the MySQL clients; xtrabackup itself is not simulated. */
export const xtrabackup: Image = {
  repositories: { 'gcr.io/google-samples/xtrabackup': { tags: /^1\.0$/, megabytes: 86 } },
  system: 'debian',
  bash: true,
  command: ['bash'],
  commands: { ...mysql.commands },
};

const runAutoscaler: ProgramFactory = (start) => {
  const flags = parseArgvFlags(start.argv);
  const target = (flags.get('target') ?? '').toLowerCase();
  const error = (source: string, text: string): string => `${formatKlogPrefix(start.at + 60, source, 'E')} ${text}`;
  if (!/^(deployment|replicaset|statefulset|replicationcontroller)\//.test(target))
    return createFailingProgram(start, 1, [
      error(
        'options.go:88',
        'Target format error. Please use deployment/*, replicationcontroller/* or replicaset/* (not case sensitive).',
      ),
      error('autoscaler.go:45', 'failed to validate all input parameters'),
    ]);
  const text = `${formatKlogPrefix(start.at + 50, 'autoscaler.go:49')} Scaling Namespace: ${flags.get('namespace') ?? ''}, Target: ${target}`;
  return createServerProgram({ component: 'cluster-proportional-autoscaler', log: () => [{ text, stream: 'stderr' }] })(
    start,
  );
};

export const proportionalAutoscaler: Image = {
  repositories: {
    'registry.k8s.io/cpa/cluster-proportional-autoscaler': { tags: /^v?1\.([89]|1\d)\.\d$/, megabytes: 15 },
  },
  system: 'scratch',
  command: ['/cluster-proportional-autoscaler'],
  programs: { '/cluster-proportional-autoscaler': runAutoscaler },
  idle: [1, 7],
};
