// The errors that a leading kube-scheduler or kube-controller-manager, or the local-path provisioner, logs while it
// lacks a permission.
import { splitKey } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { authenticate } from '#kubernetes/apiserver/authentication.ts';
import type { ApiServer } from '#kubernetes/apiserver/index.ts';
import { type ContainerRun, findRunOfProgram, type HostState, setRecurringLines } from '#linux/host/index.ts';
import { formatError, formatWatchError, leaderWatches } from '../apiClients/programs.ts';
import { findDenial } from '../apiServerConnectivity.ts';
import type { EnqueueReconcile } from '../hostLifecycle.ts';
import { type LeaderElectedProgram, leaderCredentialOf } from './candidates.ts';

interface Leader {
  program: LeaderElectedProgram;
  hosts: readonly HostState[];
  server: ApiServer;
}

/** The scheduler's longest backoff for a Pod, in milliseconds. */
const schedulerRetries = { backoff: [1_000, 2_000, 4_000, 8_000], every: 10_000 };
/** A controller's work queue doubles its delay up to 1,000 seconds. */
const controllerRetries = { backoff: Array.from({ length: 10 }, (_, i) => 1_280 * 2 ** i), every: 1_000_000 };
/** Limits the saved state when many objects fail. */
const maxLines = 60;

const watchTopic = 'informers';
const quote = (text: string): string => JSON.stringify(text);

function findLeaderRun({ program, hosts }: Leader): ContainerRun | undefined {
  const host = hosts.find(({ candidates }) => candidates?.[program]?.leads !== undefined);
  return host && findRunOfProgram(host, program);
}

function findLeaderDenial({ program, hosts, server }: Leader, request: Parameters<typeof findDenial>[2]) {
  const credential = leaderCredentialOf(program, hosts);
  const user = authenticate({ method: 'GET', path: '/', credential }, server, server.options.now());
  return findDenial(server, user, request);
}

/** Call when the leader's permissions may have changed. Also retries the reconciles that were denied. */
export function updateDeniedWatches(leader: Leader, enqueue: EnqueueReconcile): void {
  const run = findLeaderRun(leader);
  if (!run) return;
  const lines = leaderWatches[leader.program].flatMap((watch) => {
    const denial = findLeaderDenial(leader, watch);
    return denial === undefined ? [] : [formatWatchError(leader.program, watch.kind, denial)];
  });
  setRecurringLines(run, lines, leader.server.options.now(), watchTopic);
  for (const { topic = '', until } of run.recurring ?? []) {
    const [, component, key] = /^(\S+) (.*)$/.exec(topic) ?? [];
    if (component && key !== undefined && until === undefined) enqueue(component, key);
  }
}

/**
 * A real scheduler reads from its cache, so it gets as far as binding the Pod even if the simulated one already failed
 * to read it.
 */
function listSchedulerErrors(leader: Leader, key: string, message: string): string[] {
  const { namespace, name } = splitKey(key);
  const pods = leader.server.resourceNamed('pods');
  const pod = pods && leader.server.storage.get(pods, namespace, name);
  if (!pod || pod.spec?.nodeName) return [];

  const deny = (verb: string, subresource: string): string | undefined =>
    findLeaderDenial(leader, { verb, group: '', resource: 'pods', subresource, name, namespace: namespace ?? '' });
  const format = (source: string, text: string, error: string): string =>
    formatError(source, `${quote(text)} err=${quote(error)} logger="UnhandledError" pod=${quote(key)}`);
  const binding = deny('create', 'binding');
  const status = deny('patch', 'status');
  const updateErrors = status ? [format('schedule_one.go:1128', 'Error updating pod', status)] : [];
  if (status && message.includes('"pods/status"')) return updateErrors;

  const error = binding ? `running Bind plugin "DefaultBinder": ${binding}` : message;
  return [format('schedule_one.go:1079', 'Error scheduling pod; retrying', error), ...updateErrors];
}

/** A denied read is an error of an informer, which is logged separately. */
function listControllerErrors(key: string, message: string): string[] {
  if (/ cannot (list|watch) resource /.test(message)) return [];
  const error = quote(`sync ${quote(key)} failed with ${message}`);
  return [formatError('controller.go:353', `"Unhandled Error" err=${error} logger="UnhandledError"`)];
}

const isDenial = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.code === 403 && / cannot \w+ resource /.test(error.message);

/** Runs a reconcile of the local-path provisioner, and logs its denied request until one succeeds. */
export function logProvisionerDenial<Result>(
  hosts: readonly HostState[],
  key: string,
  now: number,
  reconcile: () => Result,
): Result {
  const run = hosts.map((host) => findRunOfProgram(host, 'local-path-provisioner')).find(Boolean);
  const texts: string[] = [];
  try {
    return reconcile();
  } catch (error) {
    if (isDenial(error)) texts.push(formatError('controller.go:957', `error syncing ${quote(key)}: ${error.message}`));
    throw error;
  } finally {
    if (run)
      setRecurringLines(
        run,
        texts.map((text) => ({ text, ...controllerRetries })),
        now,
        key,
      );
  }
}

/** Call after each reconcile, with the error that it threw, if any. */
export function recordReconcileResult(leader: Leader, component: string, key: string, error?: unknown): void {
  const run = findLeaderRun(leader);
  const isDenied = isDenial(error);
  if (!run || !(isDenied || run.recurring)) return;
  if (isDenied && (run.recurring ?? []).filter(({ until }) => until === undefined).length >= maxLines) return;
  const describe = ({ message }: ApiError) =>
    leader.program === 'kube-scheduler'
      ? listSchedulerErrors(leader, key, message).map((text) => ({ text, ...schedulerRetries }))
      : listControllerErrors(key, message).map((text) => ({ text, ...controllerRetries }));
  setRecurringLines(run, isDenied ? describe(error) : [], leader.server.options.now(), `${component} ${key}`);
}
