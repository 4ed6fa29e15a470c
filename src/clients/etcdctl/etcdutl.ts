// etcdutl, which operates directly on etcd's data files while etcd is not using them.
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { releaseOfEtcd } from '#releases/index.ts';
import type { CobraFacts } from '../cobra/grammar.ts';
import { type CobraAction, runCobraApp } from '../cobra/index.ts';
import { defrag, hashkv, migrate, snapshotStatus } from './databases.ts';
import facts from './etcdutl.json' with { type: 'json' };
import { restore } from './restore.ts';
import { printVersion } from './settings.ts';

const actions: Readonly<Record<string, CobraAction>> = {
  defrag,
  hashkv,
  migrate,
  'snapshot restore': restore,
  'snapshot status': snapshotStatus,
  version: printVersion,
};

const withTimeoutFlag = (): CobraFacts => ({
  flags: facts.flags,
  commands: { ...facts.commands, '': { ...facts.commands[''], persistent: ['timeout', 'write-out'] } },
});

export function runEtcdutl(call: CommandCall, version: string): ShellProgram<number> {
  const own = releaseOfEtcd(version).features.etcdutlHasTimeout ? withTimeoutFlag() : facts;
  return runCobraApp({ name: 'etcdutl', version, facts: own, takesPrefixes: true, actions }, call);
}
