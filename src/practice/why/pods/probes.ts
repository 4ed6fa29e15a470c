// Why a container fails a probe. It runs the kubelet's probe again, and compares it with what the program serves.
import type { Container, Probe } from '#kubernetes/apis/types.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { getOwn } from '#lib/json.ts';
import type { ContainerRun } from '#linux/host/index.ts';
import type { ContainerProgram } from '#node/containers/index.ts';
import { resolveContainerPort, toRequestPath } from '#node/kubelet/httpGet.ts';
import type { PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { runProbe } from '#node/kubelet/probes.ts';
import { predictProgram } from '#node/kubelet/programs.ts';
import { findDeniedRequest } from '../access.ts';
import { containerField, describeStep, locatePodField, quoteMessage, withSteps } from '../objects.ts';
import { printingError, sentence } from '../steps.ts';
import type { Answer, Sentence, WhyContext } from '../types.ts';
import { explainWaitingProgram, stableRunTime } from './exits.ts';

const probeTypes = ['startup', 'liveness', 'readiness'] as const;
type ProbeType = (typeof probeTypes)[number];

/** Whether the kubelet has stopped the run, which it does for a failed probe or hook. */
const wasKilled = ({ record }: PodSyncContext, run: ContainerRun | undefined): boolean =>
  run?.stopping === true && !record.stopping;

/** Whether a probe has failed, or has not run again since it caused a restart. */
export function isFailingProbe(sync: PodSyncContext, container: Container): boolean {
  const slot = getOwn(sync.record.containers, container.name);
  if (!slot || slot.mustRestart) return false;
  const { probes, run, last } = slot;
  if (Object.values(probes).some(({ failures }) => failures > 0)) return true;
  const killing = probes.liveness ?? probes.startup;
  if (!container.livenessProbe && !container.startupProbe) return false;
  return wasKilled(sync, run) || (wasKilled(sync, last) && !killing?.passed);
}

/** Returns undefined unless a probe of the container fails. */
export function explainProbes(sync: PodSyncContext, container: Container, context: WhyContext): Answer | undefined {
  const slot = getOwn(sync.record.containers, container.name);
  const run = slot?.run;
  if (!slot || !run || !isFailingProbe(sync, container)) return undefined;

  // A program that exits by itself fails its probes too.
  if (run.exit && !run.stopping && run.exit.at < Math.max(sync.now + 1, run.startedAt + stableRunTime))
    return undefined;
  const program = predictProgram(sync, container, run);
  if (!program) return undefined;

  for (const type of probeTypes) {
    const probe = container[`${type}Probe`];
    if (!probe || (type === 'startup' && slot.probes.startup?.passed)) continue;
    const killed = type === 'readiness' ? undefined : [run, slot.last].find((each) => wasKilled(sync, each));
    const { problem, isRemote } = runProbe(sync, container, probe, program);
    if (problem === undefined && !killed) continue;
    const failure = { type, probe, program, run, problem, isRemote, isKilled: killed !== undefined };
    const answer = isRemote && probe.exec ? { steps: [] } : explainProbe(sync, container, failure, context);
    if (!answer) continue;
    const text = sentence(`probes.${type}`, { container: container.name, name: sync.pod.metadata.name });
    return withSteps([printingError(describeStep(text, sync.pod, /probe failed|failed \w+ probe/))], answer);
  }

  return undefined;
}

interface ProbeFailure {
  type: ProbeType;
  probe: Probe;
  program: ContainerProgram;
  run: ContainerRun;
  /** Undefined if the probe succeeds now. */
  problem: string | undefined;
  /** Whether the probe connects to an address outside the Pod. */
  isRemote: boolean | undefined;
  isKilled: boolean;
}

function explainProbe(
  sync: PodSyncContext,
  container: Container,
  failure: ProbeFailure,
  context: WhyContext,
): Answer | undefined {
  const { type, probe, program, run, problem, isRemote, isKilled } = failure;
  const blame = (key: string, field: string, params: Sentence['params'] = {}): Answer => ({
    steps: [],
    cause: {
      text: sentence(`probes.${key}`, { probe: `${type}Probe`, container: container.name, ...params }),
      where: [locatePodField(sync.pod, `${containerField(sync.pod, container)}.${type}Probe.${field}`, context)],
    },
  });
  const denied = findDeniedRequest(Object.values(run.api?.error?.requests ?? {}).join('\n'), sync.pod);
  if (run.api?.error) return { steps: [], next: denied };
  if (probe.exec) {
    const command = (probe.exec.command ?? []).map(quoteWord).join(' ');
    return problem === undefined ? undefined : blame('command', 'exec.command', { command });
  }

  const action = probe.httpGet ? 'httpGet' : probe.tcpSocket ? 'tcpSocket' : 'grpc';
  if (isRemote) return problem === undefined ? undefined : blame('host', `${action}.host`);

  const given = probe[action]?.port ?? 0;
  const port = resolveContainerPort(container, given);
  const opening = program.ports.find((each) => each.port === port);
  if (Number.isNaN(port)) return blame('portName', `${action}.port`, { port: given });
  if (!opening) {
    const ports = [...new Set(program.ports.map((each) => each.port))].join(', ');
    if (ports) return blame('otherPort', `${action}.port`, { port, ports });
    return run.asksNetwork ? explainWaitingProgram(sync, container, context) : blame('noPort', action, { port });
  }

  const seconds = Math.ceil((opening.since - run.startedAt) / 1000);
  if (problem === undefined || opening.since > sync.now) {
    // The kubelet gives up at the last of the failed probes.
    const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
    const isTooEarly = seconds > initialDelaySeconds + periodSeconds * (failureThreshold - 1);
    return isKilled && isTooEarly ? blame('tooEarly', 'initialDelaySeconds', { seconds }) : undefined;
  }

  const path = toRequestPath(probe.httpGet?.path);
  const status = Number(/statuscode: (\d+)/.exec(problem)?.[1]);
  if (status < 500) return blame('status', 'httpGet.path', { path, status });

  // The program may listen on the loopback interface only.
  if (!status && problem.includes('dial tcp')) return { steps: [] };
  if (!status) return blame('protocol', action, { port, message: quoteMessage(problem) });

  // The server reports an error, which may come from a connection of its own.
  const request = `curl -fsS -m 70 ${quoteWord(`http://${sync.record.sandbox?.ip}:${port}${path}`)}`;
  const trace = context.run(sync.host.name, request);
  return { steps: [], next: trace.flows.length > 1 ? { about: 'command', trace } : undefined };
}
