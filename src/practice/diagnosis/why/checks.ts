// Follows a failed check to its cause, by asking about the objects, requests or connections that it waits for.
import type { ClusterState } from '#cluster/index.ts';
import { parseSelector } from '#kubernetes/apimachinery/labels.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import { describeCrash } from '#lib/crash.ts';
import { deepEqual } from '#lib/json.ts';
import { CanceledError } from '#lib/sim/index.ts';
import { listRequiredAccess } from '../../labs/checks/authz.ts';
import { type CheckClientSpec, CheckClients, checkClientName } from '../../labs/checks/client.ts';
import { type ConvergeSpec, runTestSteps } from '../../labs/checks/converge.ts';
import type { DnsSpec } from '../../labs/checks/dns.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import { listRequiredConnections } from '../../labs/checks/probe.ts';
import type { CheckTarget } from '../../labs/checks/target.ts';
import type { CheckResult, Lab } from '../../labs/index.ts';
import { createLabWorld } from '../../runner/world.ts';
import { findCommandFailure } from '../../why/explainers.ts';
import { followChain } from '../../why/index.ts';
import { sentence } from '../../why/steps.ts';
import { askAbout } from '../../why/subjects.ts';
import type { Cause, Chain, Location, Question, WhyContext } from '../../why/types.ts';
import { workloadResources } from '../../why/workloads/index.ts';
import { gradesGrant, isAuthz, isDns, isOnObjects, isProbe, listAwaited, listAwaitedTargets } from './awaited.ts';
import { copyCluster, createWhyContext, traceCommand } from './context.ts';
import { verifyChain } from './evidence.ts';
import { askAboutGrant } from './grants.ts';

/** How long a change may take to have its effect, in milliseconds. Most checks wait at least as long. */
const settleTime = 45_000;
/** Limits the time for a check with many objects or connections. */
const maxQuestions = 6;

/** Includes the controllers of selected Pods, which may be unable to create any, and the Service of EndpointSlices. */
function listTargetObjects({ resource, namespace, name, selector }: CheckTarget, { client }: WhyContext): KubeObject[] {
  const service = resource.startsWith('endpointslices') ? /service-name=([^,]+)/.exec(selector ?? '')?.[1] : undefined;
  if (service) return [client.find('services', service, namespace) ?? []].flat();
  if (name !== undefined) return [client.find(resource, name, namespace) ?? []].flat();
  const objects = client.list(resource, { namespace, ...(selector && { labelSelector: selector }) });
  if (resource !== 'pods' || !selector) return objects;
  const owners = workloadResources
    .flatMap((each): KubeObject[] => client.list(each, { namespace }))
    .filter(
      ({ metadata, spec }) =>
        !metadata.ownerReferences && parseSelector(selector).matches(spec.template?.metadata?.labels ?? {}),
    );
  return [...owners, ...objects.filter(({ metadata }) => !metadata.deletionTimestamp)];
}

function* askAboutObjects(targets: readonly CheckTarget[], context: WhyContext): Generator<Chain> {
  const questions = targets
    .flatMap((target) => listTargetObjects(target, context))
    .flatMap((object) => askAbout(object) ?? []);
  for (const question of questions.slice(0, maxQuestions)) yield followChain(question, context);
}

/** Runs the commands with which the check changes its copy. Returns undefined if one of them fails. */
function prepareContext(
  spec: Pick<ConvergeSpec, 'first' | 'title'>,
  { files }: Lab,
  context: WhyContext,
): WhyContext | undefined {
  const cluster = copyCluster(context.cluster.state);
  if (runTestSteps(spec, createLabWorld(cluster), files)) return undefined;
  cluster.advance(cluster.now + settleTime);
  return createWhyContext(cluster.state);
}

function* askAboutClients(
  tests: readonly { from: CheckClientSpec; command: readonly string[] }[],
  { cluster: { state } }: WhyContext,
): Generator<Chain> {
  if (tests.length === 0) return;
  const cluster = copyCluster(state);
  const clients = new CheckClients(createLabWorld(cluster));
  for (const { from, command } of tests.slice(0, maxQuestions)) {
    // The client starts first, so that the trace has only its own connections.
    if ('cannot' in clients.run(from, ['true'])) continue;
    const trace = traceCommand(cluster, {
      line: command.join(' '),
      host: from.host ?? 'base',
      // biome-ignore lint/correctness/useYield: the client advances the clock itself
      *start(_, write) {
        const result = clients.run(from, command);
        if ('cannot' in result) return 0;
        write(result.stdout + result.stderr);
        return result.status;
      },
    });
    const context = createWhyContext(cluster.state);
    const question = findCommandFailure(trace, context);
    if (question) yield followChain(question, context);
  }
}

function* askAboutCheck(spec: CheckSpec, result: CheckResult, lab: Lab, context: WhyContext): Generator<Chain> {
  if (!context.cluster.transport) yield followChain({ about: 'apiServer', host: 'base' }, context);
  else if (gradesGrant(spec)) yield* askAboutGrant(spec, lab, context);
  else if (isOnObjects(spec)) yield* askAboutObjects(listAwaitedTargets(spec, result), context);
  else if (isAuthz(spec)) {
    const questions = listRequiredAccess(spec).map((attributes): Question => ({ about: 'access', attributes }));
    for (const question of questions) yield followChain(question, context);
  } else if (isProbe(spec)) {
    const failed = listAwaited(result, 'connection').map(({ id }) => id);
    yield* askAboutClients(listRequiredConnections(spec, createLabWorld(context.cluster), failed), context);
  } else if (isDns(spec)) {
    const failed = spec.lookups.filter(({ name }) => listAwaited(result, 'lookup').some((each) => each.name === name));
    yield* askAboutClients(
      failed.map(({ from, name }) => ({ from, command: ['nslookup', name] })),
      context,
    );
  }
}

/** The task defines a check's request, so the mistake is never in its client, name, port or identity. */
const isInRequest = (location: Location): boolean =>
  'text' in location ? location.part === 'client' : 'name' in location && location.name.startsWith(checkClientName);

function findChain(spec: CheckSpec, result: CheckResult, lab: Lab, context: WhyContext): Chain | undefined {
  for (const { steps, cause, state } of askAboutCheck(spec, result, lab, context)) {
    const [first] = cause?.where ?? [];
    if (!cause || !first || isInRequest(first)) continue;
    return {
      // The check's client exists only in its copy.
      steps: steps.filter(({ command }) => !command.includes(checkClientName)),
      cause: { ...cause, where: cause.where.filter((location) => !isInRequest(location)) },
      state,
    };
  }
  return undefined;
}

/** A check with `first` fails on a copy that it has changed. The user's cluster explains that if it has the same fault. */
function findChainAfterTest(
  spec: ConvergeSpec | DnsSpec,
  result: CheckResult,
  lab: Lab,
  context: WhyContext,
): Chain | undefined {
  const prepared = prepareContext(spec, lab, context);
  const cause = prepared && findChain(spec, result, lab, prepared)?.cause;
  if (!cause) return undefined;

  const present = findChain(spec, result, lab, context);
  if (deepEqual(present?.cause?.where, cause.where)) return present;

  const commands = (spec.first ?? []).map((entry) => (typeof entry === 'string' ? entry : entry.run));
  const restarts = commands.some((command) => /\b(restart|reboot|delete pods?)\b/.test(command));
  const text = sentence(restarts ? 'checks.afterRestart' : 'checks.afterTest', { cause: cause.text });
  return { steps: [], cause: { ...cause, text }, state: 'failing' };
}

function followCheck(spec: CheckSpec, result: CheckResult, lab: Lab, context: WhyContext): Chain | undefined {
  try {
    return context.cluster.transport && (isOnObjects(spec) || isDns(spec)) && spec.first && result.awaited
      ? findChainAfterTest(spec, result, lab, context)
      : findChain(spec, result, lab, context);
  } catch (error) {
    if (error instanceof CanceledError) throw error;
    // The cause is optional, so a defect in an explainer must not cost the user the verdict. Tests still fail on it.
    if (!(error instanceof ApiError || error instanceof ConnectionRefusedError)) describeCrash('why', error);
    return undefined;
  }
}

/** Faster than `explainCheck`, because it verifies no links. */
export const findCheckCause = (
  spec: CheckSpec,
  result: CheckResult,
  lab: Lab,
  context: WhyContext,
): Cause | undefined => followCheck(spec, result, lab, context)?.cause;

/** Returns the chain to the cause of a failed check, with the links whose evidence the user can see now. */
export function explainCheck(spec: CheckSpec, result: CheckResult, lab: Lab, context: CheckContext): Chain | undefined {
  const chain = followCheck(spec, result, lab, context);
  if (!chain) return undefined;

  // The evidence of the cause may need a moment to appear.
  const shown = verifyChain(context.present, chain);
  return chain.cause && !shown.cause ? { ...shown, cause: verifyChain(context.cluster.state, chain).cause } : shown;
}

/** In its cluster, the user's latest changes have had their effect. */
interface CheckContext extends WhyContext {
  /** The user's own state, which is not changed. */
  present: ClusterState;
}

export function createCheckContext(state: ClusterState): CheckContext {
  const context = createWhyContext(state);
  context.cluster.advance(context.cluster.now + settleTime);
  context.cluster.catchUp();
  return { ...context, present: state };
}
