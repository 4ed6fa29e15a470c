// etcdutl snapshot restore: creates a data directory from a snapshot, for a member of a new cluster.
import { newMembership, parseInitialCluster } from '#kubernetes/etcd/membership.ts';
import { parseDatabaseFile, serializeDatabaseFile } from '#linux/host/index.ts';
import { byteLength, resolveShellPath, type ShellFileSystem } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { logDatabaseOpen, logInfoLine, readText } from './databases.ts';
import { badArguments } from './failures.ts';

/** A snapshot ends with a 32-byte digest, so its length is 32 more than a multiple of 512. */
const hasDigest = (text: string): boolean => byteLength(text) % 512 === 32;

interface RestoreOptions {
  path: string;
  name: string;
  dataDir: string;
  walDir: string;
  snapDir: string;
  peerURLs: readonly string[];
  initialCluster: string;
}

function checkURLs({ name, peerURLs, initialCluster }: RestoreOptions): void {
  for (const url of peerURLs) {
    if (!/^(https?|unixs?):/.test(url)) throw new CobraError(`URL scheme must be http, https, unix, or unixs: ${url}`);
    if (!/^\w+:\/\/[^/]*:\d+(?:\/|$)/.test(url))
      throw new CobraError(`URL address does not have the form "host:port": ${url}`);
  }

  const own = parseInitialCluster(initialCluster).get(name) ?? [];
  if (own.length === 0)
    throw new CobraError(`couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`);

  const missing = own.filter((url) => !peerURLs.includes(url));
  const advertised = [...peerURLs].sort().join(',');
  if (missing.length > 0)
    throw new CobraError(
      `--initial-cluster has ${missing.map((url) => `${name}=${url}`).join(',')} but missing from --initial-advertise-peer-urls=${advertised} (resolved urls: ${JSON.stringify(advertised)} != ${JSON.stringify(own.sort().join(','))})`,
    );

  const extra = peerURLs.filter((url) => !own.includes(url));
  if (extra.length > 0)
    throw new CobraError(
      `--initial-advertise-peer-urls has ${extra.join(',')} but missing from --initial-cluster=${peerURLs.map((url) => `${name}=${url}`).join(',')}`,
    );
}

function parseRestoreOptions({ flags, args }: CobraContext): RestoreOptions {
  const [path, ...more] = args;
  if (path === undefined || more.length > 0) throw badArguments('snapshot restore requires exactly one argument');
  if (flags.int('bump-revision') > 0 !== flags.bool('mark-compacted'))
    throw badArguments('--mark-compacted required if --revision-bump > 0');
  const name = flags.string('name');
  const dataDir = flags.string('data-dir') || `${name}.etcd`;
  const peerURLs = flags.string('initial-advertise-peer-urls').split(',');
  return {
    path,
    name,
    dataDir,
    walDir: flags.string('wal-dir') || `${dataDir}/member/wal`,
    snapDir: `${dataDir}/member/snap`,
    peerURLs,
    initialCluster: flags.string('initial-cluster'),
  };
}

function createDirectories(files: ShellFileSystem, path: string): void {
  const steps = path.split('/').slice(1);
  steps.forEach((_, i) => {
    const directory = `/${steps.slice(0, i + 1).join('/')}`;
    if (files.stat(directory)) return;
    files.makeDirectory(directory);
    files.chmod(directory, 0o700);
  });
}

/** Size in bytes of the WAL file that a restore creates. */
const walSize = 64_000_000;

function writePrivateFile(files: ShellFileSystem, path: string, text: string | number): void {
  if (typeof text === 'number') files.fill(path, text, 'sparse');
  else files.write(path, text);
  files.chmod(path, 0o600);
}

export const restore: CobraAction = (context) => {
  const { call, flags } = context;
  const { files } = call.shell.machine;
  const plan = parseRestoreOptions(context);
  checkURLs(plan);

  const resolve = (path: string): string => resolveShellPath(call.shell.cwd, path);
  const dataDir = resolve(plan.dataDir);
  const walDir = resolve(plan.walDir);
  const snapDir = resolve(plan.snapDir);
  if (files.stat(dataDir) && (files.names(dataDir)?.length ?? 1) > 0)
    throw new CobraError(`data-dir ${JSON.stringify(plan.dataDir)} not empty or could not be read`);
  if (flags.string('wal-dir') !== '' && files.stat(walDir))
    throw new CobraError(`wal-dir ${JSON.stringify(plan.walDir)} exists`);

  const memoryMap = flags.int('initial-memory-map-size');
  const commonFields = {
    path: plan.path,
    'wal-dir': plan.walDir,
    'data-dir': plan.dataDir,
    'snap-dir': plan.snapDir,
    'initial-memory-map-size': memoryMap,
  };
  logInfoLine(context, 'snapshot/v3_snapshot.go:305', 'restoring snapshot', commonFields);

  const text = readText(context, plan.path);
  createDirectories(files, snapDir);
  writePrivateFile(files, `${snapDir}/db`, text);
  if (!hasDigest(text) && !flags.bool('skip-hash-check'))
    throw new CobraError('snapshot missing hash but --skip-hash-check=false');

  const head = parseDatabaseFile(text);
  if (!head) throw new CobraError('invalid database');

  const restored = {
    name: plan.name,
    initialCluster: plan.initialCluster,
    token: flags.string('initial-cluster-token'),
    bump: flags.int('bump-revision'),
  };
  writePrivateFile(files, `${snapDir}/db`, serializeDatabaseFile({ ...head, bytes: head.size, restored }));
  logDatabaseOpen(context, `${plan.snapDir}/db`, memoryMap);
  logInfoLine(context, 'membership/store.go:138', 'Trimming membership information from the backend...');
  logDatabaseOpen(context, `${plan.snapDir}/db`, memoryMap);

  const { cluster, members } = newMembership(plan.initialCluster, restored.token);
  for (const { ID, peerURLs } of members)
    logInfoLine(context, 'membership/cluster.go:424', 'added member', {
      'cluster-id': cluster,
      'local-member-id': '0',
      'added-peer-id': ID,
      'added-peer-peer-urls': peerURLs,
      'added-peer-is-learner': false,
    });

  logDatabaseOpen(context, `${plan.snapDir}/db`, memoryMap);
  createDirectories(files, walDir);
  writePrivateFile(files, `${snapDir}/0000000000000001-0000000000000001.snap`, 'snap');
  writePrivateFile(files, `${walDir}/0000000000000000-0000000000000000.wal`, walSize);
  logInfoLine(context, 'snapshot/v3_snapshot.go:333', 'restored snapshot', commonFields);
};
