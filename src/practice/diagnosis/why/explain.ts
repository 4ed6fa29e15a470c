// Explains an object, a command or a whole cluster. It also looks at the near future, because a Pod that is starting,
// or that is in backoff after a repair, has no cause. The links are not verified yet: see evidence.ts.

import type { Cluster, ClusterState } from '#cluster/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { findSimilarName } from '#lib/formats/editDistance.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepEqual } from '#lib/json.ts';
import { expandFailedCommand } from '../../why/commandLine.ts';
import { findCommandFailure, listSymptoms } from '../../why/explainers.ts';
import { listAlarmSymptoms } from '../../why/hosts/etcdAlarm.ts';
import { findEtcdDialError } from '../../why/hosts/etcdClient.ts';
import { listReplacedDataSymptoms } from '../../why/hosts/etcdData.ts';
import { explainMissingMirrorPod } from '../../why/hosts/missingMirror.ts';
import { listRefusalSymptoms } from '../../why/hosts/refusals.ts';
import { listHostSymptoms } from '../../why/hosts/symptoms.ts';
import { followChain } from '../../why/index.ts';
import { findEmptyVariable } from '../../why/input/emptyVariable.ts';
import { findPatchError } from '../../why/input/patches.ts';
import { inCommand } from '../../why/input/proposals.ts';
import { findRemovedUsage } from '../../why/input/removed.ts';
import { retryAsRoot, retryInReleaseNamespace } from '../../why/input/retries.ts';
import { findWrongHost } from '../../why/input/wrongHost.ts';
import { explainObjectLimit, findCommandLimit, isLimitCause } from '../../why/limits.ts';
import { explainPendingAddress } from '../../why/network/loadBalancer.ts';
import { subjectOf } from '../../why/objects.ts';
import { explainOutput } from '../../why/output.ts';
import { reportsFailure, showStatus } from '../../why/status.ts';
import { namespaceFlag, sentence, step } from '../../why/steps.ts';
import { askAbout } from '../../why/subjects.ts';
import type { Chain, CommandTrace, Sentence, WhyContext } from '../../why/types.ts';
import { explainUnusedChange } from '../../why/unusedChanges.ts';
import {
  copyCluster,
  createWhyContext,
  openUserShell,
  repeatsError,
  traceCommand,
  type UserCommand,
} from './context.ts';

export interface Explanation extends Chain {
  /** The object or the command line that the chain is about. */
  subject?: string | undefined;
  /** The arguments of `why` for the other unhealthy objects. */
  others?: readonly string[];
  /** Replaces the default closing sentence if there is no cause. */
  verdict?: Sentence | undefined;
  /** Within how many seconds the subject recovers, or the evidence of the cause appears. */
  seconds?: number;
  isRejectedEdit?: true;
  /** The command itself has succeeded, as curl does after an HTTP error. */
  isRequestFailure?: true;
}

export interface ObjectName {
  /** A resource name as kubectl accepts it. */
  type: string;
  name: string;
  namespace: string;
}

/** In seconds from now. The last is later than the longest backoff of a container. */
const lookaheads = [45, 120, 330];

const isHealthy = ({ state }: Chain): boolean => state === 'healthy';

/** `ask` returns undefined if the question no longer applies. Without a cause, the answer is then `fallback`. */
function explainOverTime(
  state: ClusterState,
  first: Explanation,
  ask: (state: ClusterState) => Explanation | undefined,
  fallback = first,
): Explanation {
  const future = copyCluster(state);
  const start = future.now;
  let latest = first;
  let recoversIn: number | undefined;
  for (const seconds of lookaheads) {
    const { revision } = future.state.etcd;
    future.advance(start + seconds * 1000);
    const later = future.state.etcd.revision === revision ? latest : ask(future.state);
    if (!later) return first.cause ? first : fallback;
    if (later.cause)
      return deepEqual(later.cause.where, first.cause?.where)
        ? { ...first, others: later.others ?? [] }
        : { ...later, seconds };
    if (!isHealthy(later) && first.cause) return first;
    if (isHealthy(later) && isHealthy(latest)) break;
    recoversIn = isHealthy(later) ? seconds : undefined;
    latest = later;
  }

  if (isHealthy(first)) return latest;
  if (recoversIn === undefined) return latest.steps.length > first.steps.length ? latest : first;

  return { steps: [], cause: undefined, state: 'starting', subject: first.subject, seconds: recoversIn };
}

const noApiServer = (context: WhyContext): Chain => followChain({ about: 'apiServer', host: 'base' }, context);

/** Returns the sentence for an error if there is no such object. */
function askAboutObject(state: ClusterState, { type, name, namespace }: ObjectName): Explanation | Sentence {
  const context = createWhyContext(state);
  const { cluster, client } = context;
  if (!cluster.transport) return noApiServer(context);

  const wanted = type.toLowerCase();
  const definition = cluster.server
    .resources()
    .find(({ resource, singular, shortNames, group }) =>
      [resource, singular, ...shortNames].some((each) => wanted === each || wanted === `${each}.${group}`),
    );
  if (!definition?.verbs.includes('list')) return sentence('output.unknownType', { type });

  const all = client.list(formatGroupResource(definition));
  const local = all.filter(({ metadata }) => !definition.namespaced || metadata.namespace === namespace);
  const object = local.find(({ metadata }) => metadata.name === name);
  if (!object) {
    const similar = findSimilarName(
      name,
      local.map(({ metadata }) => metadata.name),
    );
    const meant =
      all.find(({ metadata }) => metadata.name === name) ?? local.find(({ metadata }) => metadata.name === similar);
    const subject = `${type}/${name}${namespaceFlag(definition.namespaced ? namespace : undefined)}`;
    const lost = definition.kind === 'Node' && followHostSymptom(`node/${name}`, context);
    if (lost) return { ...lost, subject };
    const missing = { kind: definition.kind, resource: formatGroupResource(definition), name, namespace };
    const mirror = explainMissingMirrorPod(missing, context);
    const chain = mirror?.next && followChain(mirror.next, context);
    const cause = mirror?.cause ?? chain?.cause;
    if (mirror && (cause || !meant))
      return { steps: [...mirror.steps, ...(chain?.steps ?? [])], cause, state: 'failing', subject };
    return meant
      ? sentence('output.didYouMean', { subject, meant: subjectOf(meant) })
      : sentence('output.notFound', { subject });
  }

  return { ...examineObject(object, context), subject: subjectOf(object) };
}

/** Follows a symptom of a host or a component, which its Pod or Node does not show. */
function followHostSymptom(subject: string, context: WhyContext): Chain | undefined {
  const symptoms = subject.startsWith('node/')
    ? listHostSymptoms(context)
    : [...listAlarmSymptoms(context), ...listReplacedDataSymptoms(context), ...listRefusalSymptoms(context)];
  const question = symptoms.find((each) => each.subject === subject)?.question;
  return question && followChain(question, context);
}

function examineObject(object: KubeObject, context: WhyContext): Explanation {
  const question = askAbout(object);
  const own = followChain(question ?? { about: 'status', object }, context);
  const chain = own.cause ? own : (followHostSymptom(subjectOf(object), context) ?? own);

  // An ignored annotation does not explain a failure that has a cause of its own, such as a missing Service.
  if (chain.cause) return chain;
  const other =
    explainObjectLimit(object, context) ??
    (isHealthy(chain) ? (explainUnusedChange(object, context) ?? explainPendingAddress(object, context)) : undefined);
  if (other) return { steps: other.steps, cause: other.cause, state: 'failing' };
  if (!question && !reportsFailure(object))
    return { ...chain, state: 'unknown', verdict: sentence('output.untestedKind', { kind: object.kind }) };

  return question && chain.state === 'failing' && chain.steps.length <= 1
    ? { ...chain, steps: [...chain.steps, ...showStatus(object, context)] }
    : chain;
}

export function explainObject(state: ClusterState, name: ObjectName): Explanation | Sentence {
  const first = askAboutObject(state, name);
  if ('key' in first) return first;

  const ask = (later: ClusterState): Explanation | undefined => {
    const found = askAboutObject(later, name);
    return 'key' in found ? undefined : found;
  };
  return explainOverTime(state, first, ask, { ...first, verdict: sentence('output.disappears') });
}

/** A command's run on a copy, and that copy afterward. */
interface CommandRun {
  cluster: Cluster;
  typed: CommandTrace;
}

function runOnCopy(state: ClusterState, command: UserCommand): CommandRun {
  const cluster = copyCluster(state);
  return { cluster, typed: traceCommand(cluster, command) };
}

export function askAboutCommand(
  state: ClusterState,
  command: UserCommand,
  { cluster, typed }: CommandRun = runOnCopy(state, command),
): Explanation {
  const trace = { ...typed, command: expandFailedCommand(typed) };

  // The objects that the command has created may be what fails.
  const context = createWhyContext(cluster.state);
  const subject = command.line;
  const shell = trace.status || trace.effects?.error ? openUserShell(state, command) : undefined;
  const unavailable = findCommandLimit(trace, context) ?? findRemovedUsage(trace) ?? findEmptyVariable(typed);
  if (unavailable) return { steps: [], cause: unavailable, state: 'failing', subject };

  // A command on the wrong host, or with a patch that is ignored, can exit with 0.
  const unnoticed =
    findWrongHost(trace, context, command.taskHost) ??
    (trace.status === 0 ? findPatchError({ ...trace, shell: openUserShell(state, command) }, context) : undefined);
  if (unnoticed) return { steps: unnoticed.steps, cause: unnoticed.cause, state: 'failing', subject };

  const cause = shell && (retryAsRoot(trace, shell) ?? retryInReleaseNamespace(trace, shell, context));
  if (cause) return { steps: [], cause, state: 'failing', subject };

  const question = findCommandFailure(trace, context);
  const isOver = trace.status !== undefined;
  if (!question && !trace.status && !findEtcdDialError(trace))
    return {
      steps: [],
      cause: undefined,
      state: 'healthy',
      subject,
      verdict: sentence(isOver ? 'output.succeeds' : 'output.neverEnds'),
    };

  // A copy has no terminal, so it would not show an error that was formatted for one.
  const output =
    question || command.recordedOutput?.includes('\x1b') ? trace.output : command.recordedOutput || trace.output;
  const chain = followChain({ about: 'command', trace: { ...trace, output, shell } }, context);

  // A chain without a cause may have followed something other than the command's own error.
  const isOpen = question && trace.status && chain.state === 'failing' && !chain.cause;
  const steps = [...chain.steps, ...(isOpen ? explainOutput(trace, context).steps : [])];
  const isRequestFailure = trace.status === 0 && question?.about === 'connection';
  return { ...chain, steps, subject, ...(isRequestFailure && { isRequestFailure }) };
}

/** An editor session cannot be repeated, but the copy that kubectl has saved fails in the same way. */
function explainRejectedEdit(state: ClusterState, command: UserCommand): Explanation | undefined {
  const { recordedOutput: output = '', line: subject, host } = command;
  const file = /(?:changes has been stored to "|You can run `kubectl replace -f )([^"`]+)/.exec(output)?.[1];
  const replace = file && command.withLine?.(`kubectl replace -f ${quoteWord(file)}`);
  if (!replace) return undefined;
  if (output.includes('kind and name was changed'))
    return { steps: [], cause: { text: sentence('slips.renamed'), where: [inCommand] }, state: 'failing', subject };

  const { steps, cause } = askAboutCommand(state, replace);
  const word = quoteWord(file);
  const first = { ...step(sentence('slips.edit', { file }), `head -20 ${word}`, '', host), file: word };
  return { steps: [first, ...steps], cause, state: 'failing', subject, isRejectedEdit: true };
}

/** Whether the mistake is in what the user has typed, and not in the cluster. */
export const isInInput = ({ cause, isRejectedEdit }: Explanation): boolean =>
  isRejectedEdit ?? cause?.where.some((place) => 'text' in place && place.part === 'input') ?? false;

const listErrorCodes = ({ requests }: CommandTrace): Set<number> =>
  new Set(requests.map(({ response }) => response.code).filter((code) => code >= 400));

/** The API server's status counts before its message, which changes when the cause of a starting Pod appears. */
function failsInSameWay(first: CommandTrace, later: CommandTrace): boolean {
  const codes = listErrorCodes(later);
  return codes.size > 0
    ? codes.isSubsetOf(listErrorCodes(first))
    : repeatsError(later, first.effects?.error?.text ?? '');
}

export function explainCommand(state: ClusterState, command: UserCommand): Explanation {
  const edit = explainRejectedEdit(state, command);
  if (edit) return edit;

  const run = runOnCopy(state, command);
  const first = askAboutCommand(state, command, run);
  const isFinal = first.cause?.fix || first.cause?.kind === 'wrongHost';
  if (isHealthy(first) || isFinal || (isLimitCause(first.cause) && first.steps.length === 0)) return first;

  return explainOverTime(state, first, (future) => {
    const rerun = runOnCopy(future, command);
    const later = askAboutCommand(future, command, rerun);
    // Another failure has another cause, such as the deletion of a finished Pod.
    return isHealthy(later) || failsInSameWay(run.typed, rerun.typed) ? later : undefined;
  });
}

/** Running such a line again can bring back a fault that the user has repaired since. */
export function changesConfiguration(state: ClusterState, command: UserCommand): boolean {
  const { programs = [], writes = [] } = traceCommand(copyCluster(state), command).effects ?? {};
  // A client Pod that the line creates and deletes leaves nothing behind.
  const hasWritten = writes.some(({ outcome, kind }) => outcome === 'accepted' && kind !== 'Pod');
  return hasWritten || programs.some(({ filesEdited }) => filesEdited);
}

function askAboutSymptoms(state: ClusterState): Explanation {
  const context = createWhyContext(state);
  const [first, ...others] = listSymptoms(context);
  if (!first) return { steps: [], cause: undefined, state: 'healthy', verdict: sentence('output.allHealthy') };
  const chain = followChain(first.question, context);
  return {
    ...chain,
    state: chain.cause ? 'failing' : chain.state,
    subject: first.subject,
    others: others.map(({ subject }) => subject),
  };
}

/** Explains the lowest layer that is unhealthy. */
export const explainSymptoms = (state: ClusterState): Explanation =>
  explainOverTime(state, askAboutSymptoms(state), askAboutSymptoms);

/** Returns the default namespace of the kubectl that `command` runs with these arguments. */
export function readDefaultNamespace(state: ClusterState, command: (argv: readonly string[]) => UserCommand): string {
  const { status, output } = traceCommand(
    copyCluster(state),
    command(['kubectl', 'config', 'view', '--minify', '-o', 'jsonpath={..namespace}']),
  );
  return (status === 0 && output.trim()) || 'default';
}
