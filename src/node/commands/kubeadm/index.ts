// kubeadm: bootstraps and maintains clusters.

import { formatCobraHelp } from '#clients/cobra/help.ts';
import { type CobraAction, type CobraApp, CobraError, runCobraApp } from '#clients/cobra/index.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConfigFileError } from '#kubernetes/componentconfig/errors.ts';
import { mapValues } from '#lib/json.ts';
import { nextPid } from '#linux/host/index.ts';
import type { ShellCommand } from '#linux/shell/index.ts';
import type { Release } from '#releases/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { actions as certs } from './certs.ts';
import commands from './commands.json' with { type: 'json' };
import { createCompletionAction } from './completion.ts';
import { actions as config } from './config.ts';
import { createCommandDescriber, describeFlags, type KubeadmFacts } from './help.ts';
import { getKubeadmRelease } from './host.ts';
import { actions as images } from './images.ts';
import { actions as init } from './init.ts';
import { actions as join } from './join.ts';
import { actions as reset } from './reset.ts';
import { actions as tokens } from './tokens.ts';
import { actions as upgrade } from './upgrade.ts';
import { actions as plan } from './upgradePlan.ts';
import { actions as users } from './users.ts';
import { actions as version } from './version.ts';

const facts: KubeadmFacts = commands;

const unlimited = Number.POSITIVE_INFINITY;
const allowOneArgument = (commands: object): Record<string, number> =>
  Object.fromEntries(Object.keys(commands).map((path) => [path, 1]));

/** A command that only groups subcommands cannot be run by itself. */
const requireSubcommand: CobraAction = ({ app, call, path }) => {
  call.out.push(formatCobraHelp(app, path));
  throw new CobraError('\nerror: subcommand is required');
};
const groups = Object.fromEntries(
  Object.entries(facts.commands).flatMap(([path, { use }]) => (use === '' ? [] : [[path, requireSubcommand]])),
);

const app: CobraApp = {
  name: 'kubeadm',
  facts,
  takesUnderscores: true,
  unsimulatedFlags: ['print-config'],
  describe: createCommandDescriber(facts),
  actions: {
    ...groups,
    ...certs,
    completion: createCompletionAction(facts),
    ...config,
    ...images,
    ...init,
    ...join,
    ...reset,
    ...tokens,
    ...upgrade,
    ...plan,
    ...users,
    ...version,
  },
  words: {
    ...allowOneArgument({ ...join, ...plan }),
    'upgrade apply': 1,
    completion: unlimited,
    'token create': unlimited,
    'token delete': unlimited,
  },
  required: { 'kubeconfig user': ['client-name'] },
  fail: ({ err }, message) =>
    err.push(`error: ${message}\nTo see the stack trace of this error execute with --v=5 or higher\n`),
};

/** The phases that upgrade kube-proxy have --patches if it can be patched. */
function listCommands({ tools }: Release): KubeadmFacts['commands'] {
  if (!tools.kubeadm.addOnPatchTargets.includes('kubeproxydaemonset')) return facts.commands;
  return mapValues(facts.commands, (command, path) =>
    /^upgrade .* addon kube-proxy$/.test(path) ? { ...command, flags: [...(command.flags ?? []), 'patches'] } : command,
  );
}

export const kubeadm: ShellCommand = function* (call) {
  const { host, environment } = machineOf(call);
  // kubeadm is not installed on the user's workstation, which is not a node, or where its package was removed.
  if (host === environment.workstation() || (host.packages && !host.packages.kubeadm)) {
    call.err.push(call.shell.formatError('kubeadm: command not found'));
    return 127;
  }
  nextPid(host);
  try {
    const release = getKubeadmRelease(call);
    const releaseFacts = { ...facts, flags: describeFlags(facts, release), commands: listCommands(release) };
    return yield* runCobraApp({ ...app, facts: releaseFacts }, call);
  } catch (error) {
    if (!(error instanceof ConfigFileError || error instanceof ApiError)) throw error;
    app.fail?.(call, error.message);
    return 1;
  }
};
