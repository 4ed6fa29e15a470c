// The etcd image.

import { runEtcdctl } from '#clients/etcdctl/etcdctl.ts';
import { runEtcdutl } from '#clients/etcdctl/etcdutl.ts';
import { etcdFeatureGates } from '#lib/settings/etcd.ts';
import type { DeclaredFlags } from '#lib/settings/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import { releaseOfEtcd, releases } from '#releases/index.ts';
import type { ContainerProgram, ContainerStartContext } from '../../program.ts';
import { createFailingProgram } from '../../serving.ts';
import { worldOf } from '../../shell/tools/common.ts';
import { resolveImageVersion } from '../image.ts';
import { findWriteDenial } from './access.ts';
import { findEtcdValueError, listAllEtcdListeners, listEtcdListeners, validateEtcdUrls } from './etcdFlags.ts';
import { buildEtcdStartupLog } from './etcdStartLog.ts';
import { etcdKeyPair, readableFile } from './files.ts';
import { controlPlaneImage, type StartupError } from './program.ts';

const etcdFlags =
  'advertise-client-urls auth-token auto-compaction-mode auto-compaction-retention auto-tls backend-batch-interval backend-batch-limit bcrypt-cost cert-file cipher-suites client-cert-allowed-hostname client-cert-auth client-cert-file client-crl-file client-key-file compact-hash-check-enabled compaction-batch-limit config-file corrupt-check-time cors data-dir discovery discovery-endpoints discovery-fallback discovery-srv discovery-token election-timeout enable-grpc-gateway enable-pprof experimental-initial-corrupt-check experimental-watch-progress-notify-interval feature-gates force-new-cluster heartbeat-interval help host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token initial-election-tick-advance key-file listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls log-format log-level log-outputs logger max-concurrent-streams max-learners max-request-bytes max-snapshots max-txn-ops max-wals metrics name peer-auto-tls peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file peer-client-cert-auth peer-crl-file peer-key-file peer-skip-client-san-verification peer-trusted-ca-file pre-vote quota-backend-bytes self-signed-cert-validity snapshot-catchup-entries snapshot-count socket-reuse-address socket-reuse-port strict-reconfig-check tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync version wal-dir warning-apply-duration watch-progress-notify-interval';

const versionOf = (image: string): string =>
  resolveImageVersion(image, releases.map(({ tools }) => tools.etcd.version).reverse());

const etcdctl: ShellCommand = (call) => runEtcdctl(call, versionOf(worldOf(call).start.image));
const etcdutl: ShellCommand = (call) => runEtcdutl(call, versionOf(worldOf(call).start.image));

function formatVersion(version: string): string {
  const { gitSha, goVersion } = releaseOfEtcd(version).tools.etcd;
  return `etcd Version: ${version}\nGit SHA: ${gitSha}\nGo Version: ${goVersion}\nGo OS/Arch: linux/amd64`;
}

/** Formats the last line of a member that cannot start. */
function refuse(start: ContainerStartContext, { stage, message }: StartupError): ContainerProgram {
  if (stage === 'flag' || stage === 'value') {
    const error = stage === 'flag' ? `flag provided but not defined: -${message}` : message;
    return createFailingProgram(start, 2, [error, 'Usage:', '', '  etcd [flags]', '    Start an etcd server.']);
  }
  const [level, line, msg] =
    stage === 'argument' || stage === 'validation'
      ? ['warn', 66, 'failed to verify flags']
      : ['fatal', ...(stage === 'file' ? [219, 'listener failed'] : [183, 'discovery failed'])];
  const error = stage === 'argument' ? `${JSON.stringify(message)} is not a valid flag` : message;
  const ts = new Date(start.at).toISOString().replace('Z', '000Z');
  return createFailingProgram(start, 1, [
    JSON.stringify({ level, ts, caller: `etcdmain/etcd.go:${line}`, msg, error }),
  ]);
}

function findDataDirectoryError(flags: DeclaredFlags<'etcd'>, start: ContainerStartContext): string | undefined {
  const path = `${flags.get('data-dir') ?? `/${flags.get('name') ?? 'default'}.etcd`}/.touch`;
  const reason = findWriteDenial(start, path);
  return reason && `cannot access data directory: open ${path}: ${reason}`;
}

const image = controlPlaneImage('etcd', { megabytes: 23.6, tags: /^3\.[2-9]\.\d+(-\d+)?$/ }, [22, 58], {
  flags: etcdFlags.split(' '),
  removedFlags: (image) => releaseOfEtcd(versionOf(image)).tools.etcd.removedFlags,
  featureGates: etcdFeatureGates,
  findValueError: findEtcdValueError,
  rules: [validateEtcdUrls],
  // A CA file without certificates is not an error: etcd starts and trusts no client.
  files: [
    etcdKeyPair('cert-file', 'key-file'),
    readableFile('trusted-ca-file'),
    etcdKeyPair('peer-cert-file', 'peer-key-file'),
    readableFile('peer-trusted-ca-file'),
  ],
  findWriteError: findDataDirectoryError,
  listeners: listAllEtcdListeners,
  mute: (flags) =>
    [...listEtcdListeners(flags, 'listen-client-urls'), ...listEtcdListeners(flags, 'listen-peer-urls')].map(
      ({ port }) => port,
    ),
  log: (start, flags) =>
    buildEtcdStartupLog(start.argv, flags, versionOf(start.image))
      .map(({ level, ...rest }) =>
        JSON.stringify({ level, ts: new Date(start.at + 200).toISOString().replace('Z', '000Z'), ...rest }),
      )
      .join('\n'),
  startsIn: 700,
  refuse,
  respond: (_, { path }) =>
    /^\/(health|livez|readyz|metrics|version)(\/|\?|$)/.test(path)
      ? undefined
      : { status: 404, body: '404 page not found\n' },
  version: (start) => formatVersion(versionOf(start.image)),
});

export const etcd = {
  ...image,
  commands: { etcdctl, etcdutl },
  repositories: {
    ...image.repositories,
    'quay.io/coreos/etcd': { tags: /^(latest|v3\.\d+\.\d+)$/, megabytes: 23 },
    'gcr.io/etcd-development/etcd': { tags: /^v3\.\d+\.\d+$/, megabytes: 23 },
  },
};
