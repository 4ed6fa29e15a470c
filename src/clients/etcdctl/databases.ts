// etcdutl commands that operate on a database file: snapshot status, hashkv, defrag and migrate.

import { hasLength } from '#lib/tuples.ts';
import { type BoltDatabaseHeader, parseDatabaseFile } from '#linux/host/index.ts';
import { byteLength, type ShellProgram, systemOf } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { badArguments } from './failures.ts';
import { humanBytes } from './print.ts';
import { clientVersionOf, toMinorVersion } from './settings.ts';
import { formatEtcdTable } from './table.ts';

/** Writes a log line in the tools' tab-separated console format rather than JSON. */
export function logInfoLine(
  { call }: Pick<CobraContext, 'call'>,
  caller: string,
  msg: string,
  fields?: object,
  logger = '',
): void {
  const time = new Date(call.shell.machine.now()).toISOString().replace(/\.\d+/, '');
  const commonFields =
    fields === undefined
      ? ''
      : `\t${JSON.stringify(fields).replace(/"(?:[^"\\]|\\.)*"|[:,]/g, (part) => (part.length > 1 ? part : `${part} `))}`;
  call.err.push(`${[time, 'info', ...(logger ? [logger] : []), caller, msg].join('\t')}${commonFields}\n`);
}

/** Logs bbolt's messages about opening a database file. */
export function logDatabaseOpen(context: Pick<CobraContext, 'call'>, path: string, memoryMap = 10_737_418_240): void {
  const options = `{Timeout: 0s, NoGrowSync: false, NoFreelistSync: true, PreLoadFreelist: false, FreelistType: hashmap, ReadOnly: false, MmapFlags: 8000, InitialMmapSize: ${memoryMap}, PageSize: 0, MaxSize: 0, NoSync: false, OpenFile: 0x0, Mlock: false, Logger: 0xc000132030, NoStatistics: true}`;
  logInfoLine(
    context,
    'backend/backend.go:203',
    `Opening db file (${path}) with mode -rw------- and with options: ${options}`,
    undefined,
    'bbolt',
  );
  logInfoLine(context, 'bbolt@v1.4.3/db.go:322', `Opening bbolt db (${path}) successfully`, undefined, 'bbolt');
}

export function readText({ call }: Pick<CobraContext, 'call'>, path: string, operation = 'open'): string {
  return mapFileError(
    () => call.shell.readFile(path),
    (error) => new CobraError(`${operation} ${path}: ${error.message.toLowerCase()}`),
  );
}

/** Parses a database file and checks its integrity. A truncated file fails the check. */
function verifyDatabase(text: string): BoltDatabaseHeader {
  const head = parseDatabaseFile(text);
  if (!head) throw new CobraError('invalid database');
  if (byteLength(text) < head.size)
    throw new CobraError(
      `snapshot file integrity check failed. 1 errors found.\npage ${Math.floor(byteLength(text) / 4096)}: already freed`,
    );
  return head;
}

/** Prints values in the --write-out format. Each value has a table header, a JSON key and a field name. */
function printValues(
  { app, call, flags }: CobraContext,
  values: readonly (readonly [
    head: string,
    name: string,
    fieldName: string,
    displayed: string | number,
    plain: string | number,
  ])[],
): void {
  const row = values.map(([, , , displayed]) => String(displayed));
  const texts: Readonly<Record<string, () => string>> = {
    simple: () => `${row.join(', ')}\n`,
    table: () =>
      formatEtcdTable(
        clientVersionOf({ app }),
        values.map(([head]) => head),
        [row],
      ),
    json: () => `${JSON.stringify(Object.fromEntries(values.map(([, name, , , plain]) => [name, plain])))}\n`,
    fields: () => values.map(([, , name, , plain]) => `"${name}" : ${plain}\n`).join(''),
  };
  const text = texts[flags.string('write-out')];
  if (!text) throw new CobraError('unsupported output format', 4);
  call.out.push(text());
}

export const snapshotStatus: CobraAction = (context) => {
  const [path, ...more] = context.args;
  if (path === undefined || more.length > 0) throw badArguments('snapshot status requires exactly one argument');
  const { hash, revision, keys, size, storageVersion } = verifyDatabase(readText(context, path, 'stat'));
  const version = storageVersion ?? `${toMinorVersion(clientVersionOf(context))}.0`;
  printValues(context, [
    ['hash', 'hash', 'Hash', hash.toString(16), hash],
    ['revision', 'revision', 'Revision', revision, revision],
    ['total keys', 'totalKey', 'Keys', keys, keys],
    ['total size', 'totalSize', 'Size', humanBytes(size), size],
    ['version', 'version', 'Version', version, version],
  ]);
};

export const hashkv: CobraAction = (context) => {
  const { args, flags } = context;
  if (!hasLength(args, 1)) throw new CobraError(`accepts 1 arg(s), received ${args.length}`);
  const { historyHash, revision, compacted } = verifyDatabase(readText(context, args[0]));
  const requested = flags.int('rev') || revision;
  if (requested > revision) throw new CobraError('mvcc: required revision is a future revision');
  // The simulated file stores no data for older revisions, so they are reported as compacted.
  if (requested < revision) throw new CobraError('mvcc: required revision has been compacted');
  printValues(context, [
    ['hash', 'hash', 'Hash', historyHash, historyHash],
    ['hash revision', 'hashRevision', 'Hash revision', revision, revision],
    ['compact revision', 'compactRevision', 'Compact revision', compacted, compacted],
  ]);
};

function directoryOf({ flags }: CobraContext): string {
  if (!flags.changed('data-dir')) throw new CobraError('required flag(s) "data-dir" not set');
  return flags.string('data-dir').replace(/(.)\/+$/, '$1');
}

/** Waits until no running etcd holds the lock on the database file. */
function* waitForDatabaseLock({ call }: CobraContext, directory: string): ShellProgram<void> {
  const isInUse = (): boolean =>
    systemOf(call)
      .processes(call.shell)
      .some(({ comm, argv }) => comm === 'etcd' && argv.includes(`--data-dir=${call.shell.resolve(directory)}`));
  if (!isInUse()) return;
  call.err.push(
    `waiting for etcd to close and release its lock on "${directory}/member/snap/db". To defrag a running etcd instance, use \`etcdctl defrag\` instead.\n`,
  );
  while (isInUse()) yield { for: 'change' };
}

/** Opens a data directory's database, which must exist and be readable, and returns its path. */
function openDatabase(context: CobraContext, directory: string): string {
  const { files } = context.call.shell.machine;
  const path = `${directory}/member/snap/db`;
  const absolutePath = context.call.shell.resolve(path);
  if (!files.stat(absolutePath)) throw new CobraError(`open ${absolutePath}: no such file or directory`);
  files.read(absolutePath);
  logDatabaseOpen(context, path);
  return path;
}

export const defrag: CobraAction = function* (context) {
  const directory = directoryOf(context);
  yield* waitForDatabaseLock(context, directory);
  const path = openDatabase(context, directory);
  logInfoLine(context, 'backend/backend.go:500', 'defragmenting', { path });
  logInfoLine(context, 'backend/backend.go:552', 'finished defragmenting directory', { path });
};

export const migrate: CobraAction = (context) => {
  const { flags } = context;
  const directory = directoryOf(context);
  const target = flags.string('target-version');
  if (!flags.changed('target-version')) throw new CobraError('required flag(s) "target-version" not set');
  if (target.split('.').length !== 2)
    throw badArguments(`wrong target version format, expected "X.Y", got ${JSON.stringify(target)}`);
  if (Number(target.split('.')[1]) < 5)
    throw badArguments(`target version ${JSON.stringify(target)} not supported. Minimal "3.5"`);

  openDatabase(context, directory);
  if (target !== toMinorVersion(clientVersionOf(context)))
    throw new CobraError('cannot downgrade storage, WAL contains newer entries');

  logInfoLine(context, 'etcdutl/migrate_command.go:147', 'storage version up-to-date', { 'storage-version': target });
};
