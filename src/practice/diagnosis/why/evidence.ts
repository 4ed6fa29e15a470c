// Runs the command of each link on a copy of the user's present state, so that no link with false evidence is printed.
import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { readFile } from '#linux/host/index.ts';
import type { Chain, CommandTrace, Demonstration, Step, UserShell } from '../../why/types.ts';
import { commandOnHost, copyCluster, traceCommand, type UserCommand } from './context.ts';

/** Where the user would type the commands. By default, that is a new login shell on the host of each link. */
export interface EvidenceSource {
  /** The command that the chain explains. Links on its host run in its shell. */
  command?: UserCommand;
  /** Reads a file on the user's own computer. */
  readLocalFile?: UserShell['readFile'];
}

const adminKubeconfig = '/etc/kubernetes/admin.conf';

const isNotFound = ({ status, requests }: CommandTrace): boolean =>
  status !== 0 && requests.at(-1)?.response.code === 404;

function showsEvidence(trace: CommandTrace, evidence: RegExp): boolean {
  // Such an error repeats the name that a pattern often looks for.
  if (isNotFound(trace) && !evidence.source.includes('NotFound')) return false;
  const matchesAnything = evidence.test('') && evidence.test('x');
  return matchesAnything ? trace.status === 0 : evidence.test(trace.output);
}

function selectShell(state: ClusterState, { host, command: line }: Demonstration, given?: UserCommand): UserCommand {
  const resolve = (name: string): string => (name === 'base' ? workHostOf(state).name : name);
  if (!given || resolve(given.host) !== resolve(host)) return commandOnHost(host, line);
  if (given.line === line) return { ...given, recordedOutput: undefined };
  // On the user's own computer, only kubectl and helm can run.
  return (given.files ? undefined : given.withLine?.(line)) ?? commandOnHost(host, line);
}

/** The base host has no kubeconfig for a cluster that the user has just created. */
function listOnControlPlane({ hosts }: ClusterState, original: Demonstration): Demonstration[] {
  const host = hosts.find((each) => readFile(each, adminKubeconfig) !== undefined)?.name;
  if (!host || original.host !== 'base' || !original.command.startsWith('kubectl ')) return [];
  const asAdmin = original.command.replace('kubectl', `sudo kubectl --kubeconfig ${adminKubeconfig}`);
  return [original.command, asAdmin].map((command) => ({ ...original, host, command }));
}

/** Returns the link with the first of its commands that shows the evidence. */
function verifyStep(state: ClusterState, link: Step, source: EvidenceSource): Step | undefined {
  const { text, alternatives = [], ...first } = link;
  const readLocalFile = source.readLocalFile ?? source.command?.files?.readFile;
  const run = (each: Demonstration): CommandTrace =>
    traceCommand(copyCluster(state), selectShell(state, each, source.command));
  for (const each of [first, ...alternatives]) {
    const local = each.file === undefined ? undefined : readLocalFile?.(each.file);
    if (local !== undefined && each.evidence.test(local)) return { text, ...each };
    const trace = run(each);
    if (showsEvidence(trace, each.evidence)) return { text, ...each };
    const isConnected = trace.requests.some(({ response }) => response.code !== 401);
    const moved = isConnected ? [] : listOnControlPlane(state, each);
    const shown = moved.find((other) => showsEvidence(run(other), other.evidence));
    if (shown) return { text, ...shown };
  }
  return undefined;
}

/**
 * Drops the links whose evidence the user would not see. `seconds` is how long the caller tells the user to wait for
 * it. Even then, a command must not name an object that does not exist yet. `state` is not changed.
 */
export function verifySteps(
  state: ClusterState,
  steps: readonly Step[],
  source: EvidenceSource = {},
  seconds = 0,
): Step[] {
  let future: ClusterState | undefined;
  const verifyLater = (link: Step): Step | undefined => {
    if (!future) {
      const cluster = copyCluster(state);
      cluster.advance(cluster.now + seconds * 1000);
      future = cluster.state;
    }
    const shown = verifyStep(future, link, source);
    const now = shown && traceCommand(copyCluster(state), selectShell(state, shown, source.command));
    return now && !isNotFound(now) ? shown : undefined;
  };
  return steps.flatMap(
    (link) => verifyStep(state, link, source) ?? (seconds > 0 ? verifyLater(link) : undefined) ?? [],
  );
}

/** Call this before printing the links of a chain. The notice about `seconds` is printed only with a cause. */
export function verifyChain<Given extends Chain & { seconds?: number }>(
  state: ClusterState,
  chain: Given,
  source?: EvidenceSource,
): Given {
  const steps = verifySteps(state, chain.steps, source, chain.cause && chain.seconds);
  const showsCause = ({ text }: Step): boolean => text === chain.cause?.text;
  const ranOnlyOnCopy = source?.command && source.command.recordedOutput === undefined;
  const lacksEvidence = !ranOnlyOnCopy && chain.steps.some(showsCause) && !steps.some(showsCause);
  return { ...chain, steps, cause: lacksEvidence ? undefined : chain.cause };
}
