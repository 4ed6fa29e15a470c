// Adapts a simulated cluster for labs: administrator access, advancing time, and forking.

import { type KubectlEnvironment, type KubectlFileSystem, run } from '#clients/kubectl/index.ts';
import { isServingCertificateExpired } from '#cluster/certificates.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster } from '#cluster/index.ts';
import { adminConf, findLockedOutCertificate } from '#cluster/lockout.ts';
import { skipClusterTime } from '#cluster/sleep.ts';
import { bastionOf, selectedReleaseOf, workHostOf } from '#cluster/state.ts';
import { download } from '#kubernetes/addons/published.ts';
import { findBuiltInByName } from '#kubernetes/apis/resources.ts';
import type { Client, Transport } from '#kubernetes/client/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { resolveShellPath } from '#linux/shell/patterns.ts';
import { getInputLog, type ObjectInput } from '../labs/checks/inputs.ts';
import { kindOfResource } from '../labs/checks/target.ts';
import type { LabCluster, LabCommandResult } from '../labs/index.ts';
import { EndlessWait, generousLimits, runToCompletion } from '../terminal/scripts/driver.ts';
import type { ProgramClock } from '../terminal/scripts/process.ts';
import type { WaitAnswers } from '../terminal/scripts/unattended.ts';
import { createDisposableShell, runCheckScript, runScriptOnHost } from './scripts/run.ts';

/** How long a cluster must go without a write to count as settled, and the size of each clock step while waiting. */
const quietPeriod = 30_000;
const settleStep = 5_000;

/** Wraps the transport to the API server. */
type TransportWrapper = (server: Transport) => Transport;

const credential = { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] } as const;

interface LabWorldOptions {
  /** Wraps the transport that kubectl uses. */
  around?: TransportWrapper;
  /** A grader is locked out with the administrator. A setup is not, because it may break the login on purpose. */
  isGrader?: boolean;
}

/** Reports what a check reads through this client. */
function reportReads(cluster: Cluster, client: Client): Client {
  const report = (resource: string, selection: Omit<ObjectInput, 'kind'>): void =>
    getInputLog()?.add('objects', {
      kind: (findBuiltInByName(resource) ?? cluster.server.resourceNamed(resource))?.kind ?? kindOfResource(resource),
      ...selection,
    });
  const reporting: Client = Object.create(client);
  reporting.find = (resource, name, namespace) => {
    report(resource, { namespace, name });
    return client.find(resource, name, namespace);
  };
  reporting.list = (resource, options) => {
    report(resource, { namespace: options?.namespace, selector: options?.labelSelector });
    return client.list(resource, options);
  };
  return reporting;
}

export function createLabWorld(cluster: Cluster, { around, isGrader = false }: LabWorldOptions = {}): LabCluster {
  const client = reportReads(cluster, cluster.client('cka-lab', credential));
  const bastion = bastionOf(cluster.state);
  const copy = (): Cluster => openClusterCopy(cluster.state);
  return {
    get now() {
      return cluster.now;
    },
    get client() {
      cluster.catchUp();
      const certificate = isGrader && findLockedOutCertificate(cluster);
      return certificate ? cluster.client('cka-lab', { kind: 'certificate', certificate }) : client;
    },
    hosts: cluster.state.hosts,
    base: workHostOf(cluster.state),
    ...(bastion ? { bastion } : {}),
    get past() {
      return cluster.state.recording;
    },
    record: (watched) => cluster.record(watched),
    advance: (until) => cluster.advance(until),
    skipOutage(until) {
      if (!isServingCertificateExpired(cluster.state)) return false;
      skipClusterTime(cluster.state, until);
      cluster.settle();
      return true;
    },
    retryNow: () => cluster.retryNow(),
    settle: (limit) => settle(cluster, limit),
    kubectl: (argv, files) => runKubectlInCluster(cluster, argv, files, around),
    shell: (host, text) => runScriptOnHost(cluster, host, text),
    script: (script, timeout) => runCheckScript(cluster, script, timeout),
    reboot: (host) => cluster.reboot(host),
    fork: () => createLabWorld(copy(), { isGrader }),
    forkShell: (host) => createDisposableShell(copy(), host),
  };
}

function settle(cluster: Cluster, limit: Instant): void {
  let revision = -1;
  for (let still = 0; still < quietPeriod && cluster.now < limit; still += settleStep) {
    cluster.advance(Math.min(cluster.now + settleStep, limit));
    if (cluster.state.etcd.revision !== revision) still = 0;
    revision = cluster.state.etcd.revision;
  }
}

const notFoundError = (operation: string, path: string): Error =>
  Object.assign(new Error(`${operation} ${path}: no such file or directory`), { code: 'ENOENT' });

/** A read-only file system with these files. Relative paths start at the root. */
function createReadOnlyFiles(files: Readonly<Record<string, string>>): KubectlFileSystem {
  const resolve = (path: string): string => resolveShellPath('/', path);
  const texts = new Map(Object.entries(files).map(([name, text]) => [resolve(name), text]));
  const readDir = (path: string): string[] => {
    const prefix = resolve(path).replace(/\/?$/, '/');
    const below = [...texts.keys()].filter((name) => name.startsWith(prefix));
    return [...new Set(below.flatMap((name) => name.slice(prefix.length).split('/', 1)))];
  };
  return {
    readFile: (path) => {
      const text = texts.get(resolve(path));
      if (text === undefined) throw notFoundError('open', path);
      return text;
    },
    stat: (path) => {
      const text = texts.get(resolve(path));
      if (text === undefined && readDir(path).length === 0) throw notFoundError('stat', path);
      return { directory: text === undefined, size: text?.length ?? 0, mode: 0o644 };
    },
    readDir,
    writeFile: (path) => {
      throw notFoundError('open', path);
    },
    mkdir: () => {},
    remove: () => {},
  };
}

/** This kubectl runs on no host, so it cannot open a port. */
const adminAnswers: WaitAnswers = { listen: () => ({ port: 0, error: 'bind: operation not permitted' }) };

/**
 * An administrator's connection to a cluster. `connect` returns the API server regardless of the address in the
 * kubeconfig.
 */
export interface AdminConnection {
  kubeconfig: string;
  connect: KubectlEnvironment['connect'];
  time: ProgramClock;
  /** How long a command may wait, in milliseconds. Defaults to one day. */
  timeout?: number;
  version?: string;
}

/** Runs kubectl with access to these files and returns its exit status and output. */
export function runKubectlAsAdmin(
  { kubeconfig, connect, time, timeout = generousLimits.total, version }: AdminConnection,
  argv: readonly string[],
  files: Readonly<Record<string, string>>,
): LabCommandResult {
  const result: LabCommandResult = { status: 0, stdout: '', stderr: '' };
  const environment: KubectlEnvironment = {
    stdout: (text) => {
      result.stdout += text;
    },
    stderr: (text) => {
      result.stderr += text;
    },
    files: createReadOnlyFiles({ ...files, [adminConf]: kubeconfig }),
    env: { KUBECONFIG: adminConf },
    cwd: '/',
    home: '/root',
    user: 'root',
    version,
    terminal: false,
    fetch: download,
    connect,
    now: () => time.now,
  };
  try {
    result.status = runToCompletion(run(argv, environment), time, adminAnswers, { total: timeout });
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
    environment.stderr(`error: the command ${error.message}\n`);
    result.status = 1;
  }
  return result;
}

function runKubectlInCluster(
  cluster: Cluster,
  argv: readonly string[],
  files: Readonly<Record<string, string>>,
  around: TransportWrapper = (server) => server,
): LabCommandResult {
  const kubeconfig =
    cluster.state.hosts.map((host) => host.files[adminConf]?.text).find((text) => text !== undefined) ?? '';
  const connection: AdminConnection = {
    kubeconfig,
    connect: () => cluster.transport && around(cluster.transport),
    time: cluster,
    version: selectedReleaseOf(cluster.state).kubectlBuild.gitVersion,
  };
  const result = runKubectlAsAdmin(connection, argv, files);
  cluster.settle();
  return result;
}
