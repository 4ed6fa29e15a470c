// Explains why kubectl cannot use the API server: the server is down, or the kubeconfig on the host is wrong.

import { findApiConnectionError } from '#cluster/apiServerConnectivity.ts';
import { allMachines, workHostOf } from '#cluster/state.ts';
import { credentialFromKubeconfig, loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { decodeKubeconfig, loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import { type HostState, readFile } from '#linux/host/index.ts';
import { findNamedValue, listTracedCommands } from '../commandLine.ts';
import { findFailedConnection } from '../network/flows.ts';
import { formatList } from '../network/peers.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Answer, CommandTrace, Question, Sentence, Step, WhyContext } from '../types.ts';
import { explainApiClient, sudoFor } from './apiClient.ts';
import { listControlPlaneHosts } from './components.ts';
import { explainEmptyDatabase } from './etcd.ts';
import type { HostLocation } from './locations.ts';

const connectionErrors =
  /The connection to the server \S+ was refused|Unable to connect to the server|couldn't get current server API group list|Kubernetes cluster unreachable|must be logged in to the server|error loading config file|context was not found|Error in configuration|invalid configuration|error: stat \S+: no such file|Please enter Username/;

export function findApiFailure(trace: CommandTrace, context: WhyContext): Question | undefined {
  if (trace.status === 0 || !trace.command) return undefined;
  if (connectionErrors.test(trace.output)) {
    // kubectl may have run in a Pod, whose packets take another way than those of a host.
    const failed = findFailedConnection(trace, context);
    return failed?.about === 'connection' && failed.pod ? failed : { about: 'apiServer', host: trace.host, trace };
  }

  // With an empty database, every object and every permission is missing.
  const host = listControlPlaneHosts(context).find((each) => explainEmptyDatabase(each, context));
  return host && { about: 'staticPod', host: host.name, name: 'etcd' };
}

/** These flags replace parts of the kubeconfig. */
const overridingFlags = [
  '--server',
  '-s',
  '--token',
  '--context',
  '--user',
  '--cluster',
  '--client-certificate',
  '--certificate-authority',
];

/** Finds the host on which a command ran kubectl, and the kubeconfig that it used there. */
function findKubeconfig(
  { host: name, command, lookups }: CommandTrace,
  { cluster: { state } }: WhyContext,
): { host: HostState; path: string; isRemote: boolean; isOverridden: boolean } {
  const commands = listTracedCommands(command);
  const client =
    commands.find((each) => each.words.some((word) => ['kubectl', 'k', 'helm'].includes(word))) ?? commands[0];
  const { words = [], login } = client ?? {};

  const user = words.includes('sudo') ? 'root' : (login?.user ?? state.login?.user ?? 'candidate');
  const home = user === 'root' ? '/root' : `/home/${user}`;
  const given =
    findNamedValue(words, '--kubeconfig') ||
    findNamedValue(
      commands.flatMap((each) => each.words),
      'KUBECONFIG',
    ) ||
    lookups?.findLast(({ path }) => path.endsWith('/.kube/config'))?.path ||
    '~/.kube/config';

  return {
    host: allMachines(state).find((each) => each.name === (login?.host ?? name)) ?? workHostOf(state),
    path: given.replace(/^["']|["']$/g, '').replace(/^(~|\$HOME)\/|^(\.\/)?(?!\/)/, `${home}/`),
    isRemote: login !== undefined,
    isOverridden: overridingFlags.some((flag) => findNamedValue(words, flag) !== undefined),
  };
}

const showKubeconfig = (text: Sentence, { host, path }: HostLocation, evidence: RegExp | string): Step => ({
  ...step(text, `${sudoFor(path)}grep -v -e -data: ${quoteWord(path)}`, evidence, host),
  file: path,
});

/** Explains a current context that names a cluster or a user that the kubeconfig does not define. */
function explainUndefinedEntry(config: Json, { host, path }: { host: string; path: string }): Answer | undefined {
  const current: string = config['current-context'] ?? '';
  const context = config.contexts?.find(({ name }: Json) => name === current)?.context;
  for (const field of ['cluster', 'user']) {
    const name: string | undefined = context?.[field];
    const defined: string[] = (config[`${field}s`] ?? []).map((entry: Json) => entry.name);
    if (!name || defined.includes(name)) continue;
    const params = { context: current, field, name, path, defined: formatList(defined) };
    return {
      steps: [showKubeconfig(sentence('controlPlane.contextEntry', params), { host, path }, name)],
      cause: {
        text: sentence('controlPlane.undefinedEntry', params),
        where: [
          { host, path, field: `contexts[].context.${field}` },
          { host, path, field: `${field}s` },
        ],
      },
    };
  }
  return undefined;
}

function explainKubeconfig(trace: CommandTrace, context: WhyContext): Answer {
  const { kubeconfig: own } = trace;
  const { host, path: onHost, isRemote, isOverridden } = findKubeconfig(trace, context);
  const isOwn = own !== undefined && !isRemote;
  const path = isOwn ? own.path : onHost;
  const read = (file: string): string | undefined => (isOwn && file === path ? own.text : readFile(host, file));
  const source = { host: host.name, path };
  const params = { program: 'kubectl', path, host: host.name };
  if (isOverridden) return { steps: [] };
  if (read(path) === undefined)
    return /localhost:8080|no such file/.test(trace.output)
      ? {
          steps: [
            step(
              sentence('hosts.noFile', params),
              `${sudoFor(path)}ls -l ${quoteWord(path)}`,
              'No such file',
              host.name,
            ),
          ],
          cause: { text: sentence('controlPlane.noKubeconfig', params), where: [source] },
        }
      : { steps: [] };

  const { value: config } = tryLoad(() => decodeKubeconfig(path, read));
  const undefinedEntry = config && explainUndefinedEntry(config, source);
  if (undefinedEntry) return undefinedEntry;

  const { error: invalid } = tryLoad(() => loadKubeconfig(path, read));
  if (invalid)
    return {
      steps: [showKubeconfig(sentence('controlPlane.kubeconfig', params), source, /^/)],
      cause: { text: sentence('hosts.invalidFile', { ...params, error: invalid }), where: [source] },
    };

  const access = loadCurrentContext(path, read);
  const { state, server } = context.cluster;
  const error =
    access &&
    findApiConnectionError(
      { host, access, credential: credentialFromKubeconfig(access), requests: [], isEstablished: false },
      { hosts: state.hosts, server },
    );
  return error ? explainApiClient({ program: 'kubectl', host, access, source, error }, context) : { steps: [] };
}

export function explainApiServer({ host, trace }: Question<'apiServer'>, context: WhyContext): Answer {
  if (context.cluster.transport) {
    const used = trace ?? context.run(host, 'kubectl get --raw /api');
    return used.status === 0 ? { steps: [], state: 'healthy' } : explainKubeconfig(used, context);
  }
  const [first] = listControlPlaneHosts(context);
  const down = printingError(
    step(sentence('controlPlane.down'), 'kubectl get nodes', /refused|Unable to connect|Error from server|error/),
  );
  // etcd gets its first objects when an API server first runs.
  if (!first && context.cluster.state.etcd.revision === 1) {
    const where = context.cluster.state.hosts.slice(0, 1).map(({ name }) => ({ host: name, path: '/etc/kubernetes' }));
    return { steps: [down], cause: { text: sentence('controlPlane.notInstalled'), where } };
  }
  return { steps: [down], next: first && { about: 'staticPod', host: first.name, name: 'kube-apiserver' } };
}
