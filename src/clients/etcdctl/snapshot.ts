// etcdctl snapshot save: writes a member's database to a file.

import type { SnapshotResponse } from '#lib/wire/etcd.ts';
import { byteLength, FileError, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, CobraError } from '../cobra/index.ts';
import { attemptEtcdRpc, createEtcdClient, deadlineOf, type EtcdctlClient, formatElapsed } from './client.ts';
import { badArguments } from './failures.ts';
import { humanBytes } from './print.ts';
import { clientVersionOf, log } from './settings.ts';

/** The exit code when the snapshot could not be completed. */
const interruptedExitCode = 5;

/** The snapshot file is accessible only to its owner. */
const mode = 0o600;

/** Downloads the snapshot. There is no timeout unless --command-timeout is set explicitly. */
function* fetchSnapshot(client: EtcdctlClient): ShellProgram<SnapshotResponse> {
  const isLimited = client.context.flags.changed('command-timeout');
  const result = yield* attemptEtcdRpc<SnapshotResponse>(
    client,
    'Maintenance/Snapshot',
    {},
    isLimited ? deadlineOf(client) : Number.POSITIVE_INFINITY,
  );
  if ('failure' in result) throw new CobraError(result.failure.desc, interruptedExitCode);
  return result.message;
}

export const save: CobraAction = function* (context) {
  const { call, args } = context;
  const [name, ...more] = args;
  if (name === undefined || more.length > 0) throw badArguments('snapshot save expects one argument <filename>');

  const client = createEtcdClient(context, 'client');
  const [endpoint = ''] = client.endpoints;
  if (client.endpoints.length !== 1)
    throw new CobraError(
      `snapshot must be requested to one selected node, not multiple [${client.endpoints.join(' ')}]`,
      interruptedExitCode,
    );

  const { files, now } = call.shell.machine;
  const path = call.shell.resolve(name);
  const part = `${call.shell.resolve(name)}.part`;
  const since = now.call(call.shell.machine);
  const logSnapshot = (caller: string, msg: string, fields: object = {}): void =>
    log(call, 'info', { caller: `snapshot/v3_snapshot.go:${caller}`, msg, ...fields });
  const logClient = (line: number, msg: string): void =>
    log(call, 'info', {
      logger: client.logger,
      caller: `v3@v${clientVersionOf(client.context)}/maintenance.go:${line}`,
      msg,
    });
  try {
    files.write(part, '');
    files.chmod(part, mode);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new CobraError(
      `could not open ${name}.part (open ${name}.part: ${error.message.toLowerCase()})`,
      interruptedExitCode,
    );
  }

  logSnapshot('83', 'created temporary db file', { path: `${name}.part` });
  const { blob, version: storage } = yield* fetchSnapshot(client);
  logClient(236, 'opened snapshot stream; downloading');
  logSnapshot('96', 'fetching snapshot', { endpoint });
  files.write(part, blob);
  logClient(302, 'completed snapshot read; closing');
  logSnapshot('111', 'fetched snapshot', {
    endpoint,
    size: humanBytes(byteLength(blob)),
    took: formatElapsed(client, since, 'snapshot'),
    'etcd-version': storage,
  });

  files.rename(part, path);
  logSnapshot('121', 'saved', { path: name });
  call.out.push(`Snapshot saved at ${name}\nServer version ${storage}\n`);
};
