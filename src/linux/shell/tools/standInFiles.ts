// Reports a file that has the size of the real one but not its content, such as etcd's database or a program.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { parseDatabaseFile } from '../../host/boltDatabase.ts';
import type { CommandCall } from '../machine.ts';

/** These only copy, compare or fingerprint their input, which works for a stand-in too. */
const isCopying = ({ name, out }: CommandCall): boolean =>
  /(sum|(^|\/)(base32|base64|cmp|diff|wc))$/.test(name) || (/(^|\/)(cat|head)$/.test(name) && out.path !== undefined);

const reported = new WeakSet<CommandCall>();

/** Call when a tool has read a file. A command prints at most one notice. */
export function reportStandInFile(call: CommandCall, name: string, text: string): void {
  const { shell } = call;
  const isDatabase = parseDatabaseFile(text) !== undefined;
  if (!isDatabase && !shell.machine.files.isStandIn?.(shell.resolve(name))) return;
  if (isCopying(call) || reported.has(call)) return;

  reported.add(call);
  const alternative = isDatabase
    ? 'The real file has every stored value, including Secrets. Read them with etcdctl.'
    : 'Only its size is.';
  call.err.push(formatLimitNotice(`the content of ${name}`, alternative));
}
