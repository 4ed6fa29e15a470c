// Why a container exits, or keeps waiting for something. It starts the program again on the copy and observes it.
import { observeTraffic } from '#cluster/trafficLog.ts';
import { shouldRestartContainer } from '#kubernetes/apis/core/pod/restartPolicy.ts';
import type { Container } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { getOwn } from '#lib/json.ts';
import type { NetworkFlow } from '#lib/wire/flow.ts';
import { type ContainerRun, nodeNameOf } from '#linux/host/index.ts';
import { isStartFailure } from '#node/containers/index.ts';
import { buildContainerEnv } from '#node/kubelet/environment.ts';
import { containerKindOf, hasExited, isRunning, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { predictProgram, prepareRun } from '#node/kubelet/programs.ts';
import { syncVolumes } from '#node/kubelet/volumeSync.ts';
import { findDeniedRequest } from '../access.ts';
import { findLimitCause } from '../limits.ts';
import { containerField, describeStep, locatePodField, quoteMessage, withSteps } from '../objects.ts';
import { namespaceFlag, printingError, sentence, step } from '../steps.ts';
import type { Answer, Question, Sentence, Step, WhyContext } from '../types.ts';
import { findCauseInLog } from './logs.ts';
import { hasEnvironmentError } from './start.ts';

/** How far the program is simulated, in milliseconds. A TCP connection times out sooner. */
const horizon = 150_000;
/** A container that exits later than this is not in a crash loop, because the kubelet resets its backoff. */
export const stableRunTime = 600_000;

/** Returns the latest run that failed, or that ended although the container has to keep running. */
function findFailedRun(sync: PodSyncContext, container: Container): ContainerRun | undefined {
  const slot = getOwn(sync.record.containers, container.name);
  const exit = slot?.run?.exit;
  if (!slot?.run || !exit || slot.mustRestart) return undefined;
  const isInit = containerKindOf(sync.spec, container) === 'init';
  if (exit.code === 0 && (isInit || !shouldRestartContainer(sync.spec, container, 0))) return undefined;
  if (hasExited(slot, sync.now)) return slot.run;
  return exit.at - slot.run.startedAt < stableRunTime && !slot.run.stopping ? slot.last : undefined;
}

export const hasFailedRun = (sync: PodSyncContext, container: Container): boolean =>
  findFailedRun(sync, container) !== undefined;

interface ObservedRun {
  exitCode: number | undefined;
  log: string[];
  flows: readonly NetworkFlow[];
}

/** The new run reads the present files and environment, so a repair shows before the kubelet's next attempt. */
function observeNewRun(given: PodSyncContext, container: Container, { cluster }: WhyContext): ObservedRun | undefined {
  const slot = getOwn(given.record.containers, container.name);
  if (!slot || hasEnvironmentError(given, container)) return undefined;

  syncVolumes(given);
  const sync = { ...given, record: { ...given.record, sandbox: given.record.sandbox ?? given.record.stopped } };
  const { run, started } = prepareRun(sync, container, slot, buildContainerEnv(sync, container));
  if (!started || isStartFailure(started)) return undefined;

  observeTraffic(cluster.state, { isComplete: true });
  const { trafficLog } = cluster.state;
  const program = predictProgram(sync, container, run, sync.now + horizon, { isReal: true });
  const flows = [...(trafficLog?.flows ?? [])];
  delete cluster.state.trafficLog;

  const lines = program?.logs(program.ending?.at ?? sync.now + horizon) ?? [];
  return { exitCode: program?.ending?.code, log: lines.map(({ text }) => text).filter((text) => text.trim()), flows };
}

function followRequests({ pod, host }: PodSyncContext, { log, flows }: ObservedRun): Question | undefined {
  const output = log.join('\n');
  const trace = { host: host.name, command: '', status: 1, output, flows, requests: [], denials: [] };
  return findDeniedRequest(output, pod) ?? (flows.length > 0 ? { about: 'command', trace } : undefined);
}

/** Quotes the line that most likely states the error. */
function quoteLog({ pod }: PodSyncContext, container: Container, log: readonly string[], flags = ''): Step[] {
  const line =
    log.findLast((text) => /error|emerg|fatal|fail|denied|cannot|can't|not found|refused/i.test(text)) ?? log.at(-1);
  if (line === undefined) return [];
  const { name, namespace } = pod.metadata;
  const command = `kubectl logs ${name}${namespaceFlag(namespace)} -c ${container.name}${flags}`;
  // Times and addresses differ between runs.
  const longest = line.split(/\S*\d\S*/).reduce((a, b) => (b.length > a.length ? b : a));
  return [printingError(step(sentence('exits.log', { line: quoteMessage(line) }), command, longest.trim()))];
}

/** Returns undefined unless the container has exited when it should not have. */
export function explainExit(sync: PodSyncContext, container: Container, context: WhyContext): Answer | undefined {
  const { pod } = sync;
  const run = findFailedRun(sync, container);
  if (!run?.exit) return undefined;

  const { code, reason, message = '' } = run.exit;
  const params = { container: container.name, name: pod.metadata.name, code, reason };
  const first = printingError(describeStep(sentence('exits.exited', params), pod, new RegExp(`Exit Code: +${code}`)));
  const blame = (key: string, field: string, more: Sentence['params'] = {}): Answer => ({
    steps: [first],
    cause: {
      text: sentence(`exits.${key}`, { ...params, ...more }),
      where: [locatePodField(pod, `${containerField(pod, container)}.${field}`, context)],
    },
  });
  const limit = container.resources?.limits?.memory;
  if (limit !== undefined && (reason === 'OOMKilled' || message.includes('OOM-killed')))
    return blame(String(limit).endsWith('m') ? 'milliBytes' : 'memory', 'resources.limits.memory', { limit });
  if (reason === 'StartError') {
    const detail = quoteMessage(message.replace(/^.*(?:container init|container process): /, ''));
    if (message.includes('error mounting')) return blame('mountPath', 'volumeMounts');
    if (/exec: "|no command specified/.test(message))
      return blame('cannotRun', container.command ? 'command' : 'args', { detail });
    return { steps: [first], next: { about: 'node', name: nodeNameOf(sync.host), pod } };
  }

  if (run.stopping) {
    const hook = getOwn(sync.record.containers, container.name)?.waiting.reason === 'PostStartHookError';
    return hook || (container.lifecycle?.postStart && !container.livenessProbe && !container.startupProbe)
      ? blame('hook', 'lifecycle.postStart')
      : { steps: [first] };
  }

  const observed = observeNewRun(sync, container, context);
  if (observed?.exitCode !== code) return { steps: [first] };

  const command = run.argv.map(quoteWord).join(' ');
  const next = followRequests(sync, observed);
  if (code === 0 && !next) return blame('completes', 'command', { command: quoteMessage(command) });

  const isLatest = run === getOwn(sync.record.containers, container.name)?.run;
  const steps = [first, ...quoteLog(sync, container, observed.log, isLatest ? '' : ' --previous')];
  const cause =
    findLimitCause(observed.log.slice(-2)) ?? findCauseInLog(sync, container, { ...observed, exitCode: code }, context);
  return withSteps(steps, cause ? { steps: [], cause } : { steps: [], next });
}

/** Returns undefined unless the container runs, but the Pod waits for it to finish or to open its port. */
export function explainWaitingProgram(
  sync: PodSyncContext,
  container: Container,
  context: WhyContext,
): Answer | undefined {
  const { pod, now } = sync;
  const slot = getOwn(sync.record.containers, container.name);
  const isInit = containerKindOf(sync.spec, container) === 'init';
  const isProbing = Object.values(slot?.probes ?? {}).some(({ failures }) => failures > 0);
  if (!slot?.run || !isRunning(slot, now) || !(isInit || isProbing)) return undefined;

  const params = { container: container.name, name: pod.metadata.name };
  const steps = isInit ? [describeStep(sentence('exits.initRuns', params), pod, /Initialized +False/)] : [];
  const observed = observeNewRun(sync, container, context);
  if (!observed || observed.exitCode === 0) return { steps };

  const next = followRequests(sync, observed);
  if (next || !isInit || observed.exitCode !== undefined)
    return { steps: [...steps, ...quoteLog(sync, container, observed.log)], next };

  // A script that waits for a file, for example, may finish after all.
  if (slot.run.knownUntil !== undefined) return { steps };
  const where = [locatePodField(pod, containerField(pod, container), context)];
  return { steps, cause: { text: sentence('exits.initNeverEnds', params), where } };
}
