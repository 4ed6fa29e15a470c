// etcdctl, the etcd client. It reaches etcd only over the network, whether it runs on a host or in a container.

import { goQuote } from '#lib/go/goFormat.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { releaseOfEtcd } from '#releases/index.ts';
import { completionGenerators } from '../cobra/completion.ts';
import { type CobraAction, type CobraApp, CobraError, runCobraApp } from '../cobra/index.ts';
import { authActions as auth } from './auth.ts';
import { checkPerf } from './check.ts';
import { alarmDisarm, alarmList, defrag, hashkv, health, status } from './endpoints.ts';
import facts from './etcdctl.json' with { type: 'json' };
import { withGroupedHelp } from './groupedHelp.ts';
import { compaction, del, get, put } from './kv.ts';
import { grant, keepAlive, list as leaseList, revoke, timeToLive } from './lease.ts';
import { add, list as memberList, moveLeader, promote, remove, update } from './members.ts';
import { makeMirror } from './mirror.ts';
import { elect, lock } from './session.ts';
import { printVersion } from './settings.ts';
import { save } from './snapshot.ts';
import { txn } from './txn.ts';
import { createUsageFormatter } from './usage.ts';
import { watch } from './watch.ts';

const completion: CobraAction = ({ call, args }) => {
  const [shell] = args;
  if (shell === undefined || args.length > 1) throw new CobraError(`accepts 1 arg(s), received ${args.length}`);
  const script = completionGenerators.get(shell);
  if (!script) throw new CobraError(`invalid argument ${goQuote(shell)} for "etcdctl completion"`);
  call.out.push(script('etcdctl', facts));
};

const actions: Readonly<Record<string, CobraAction>> = {
  'alarm disarm': alarmDisarm,
  'alarm list': alarmList,
  ...auth,
  'check perf': checkPerf,
  compaction,
  defrag,
  completion,
  del,
  elect,
  'endpoint hashkv': hashkv,
  'endpoint health': health,
  'endpoint status': status,
  get,
  'lease grant': grant,
  'lease keep-alive': keepAlive,
  'lease list': leaseList,
  'lease revoke': revoke,
  'lease timetolive': timeToLive,
  lock,
  'make-mirror': makeMirror,
  'member add': add,
  'member list': memberList,
  'member promote': promote,
  'member remove': remove,
  'member update': update,
  'move-leader': moveLeader,
  put,
  'snapshot save': save,
  txn,
  version: printVersion,
  watch,
};

export function runEtcdctl(call: CommandCall, version: string): ShellProgram<number> {
  const usage = createUsageFormatter(facts, version);
  const app: CobraApp = {
    name: 'etcdctl',
    version,
    facts,
    takesPrefixes: true,
    actions,
    usage,
    unsimulatedFlags: ['discovery-srv', 'discovery-srv-name'],
  };
  const { commandGroups } = releaseOfEtcd(version).tools.etcd;
  return runCobraApp(commandGroups ? withGroupedHelp(app, commandGroups) : app, call);
}
