// Reads what a node knows about a container, and predicts whether its program would start now.
import { createKubeletContext } from '#cluster/kubeletContext.ts';
import type { Container, Pod } from '#kubernetes/apis/types.ts';
import { type ContainerRun, type ContainerSlot, findHostOfNode, type HostState } from '#linux/host/index.ts';
import { allContainers, createPodSyncContext, type PodSyncContext } from '#node/kubelet/podSyncContext.ts';
import { predictProgram } from '#node/kubelet/programs.ts';
import { printingError, sentence, step } from '../steps.ts';
import type { Sentence, Step, WhyContext } from '../types.ts';

/** Returns undefined if the kubelet has not admitted the Pod. */
export function findPodOnHost(pod: Pod, context: WhyContext): PodSyncContext | undefined {
  const host = findHostOfNode(context.cluster.state.hosts, pod.spec.nodeName ?? '');
  const record = host?.pods[pod.metadata.uid];
  return host && record && createPodSyncContext(host, pod, record, createKubeletContext(host, context.cluster));
}

export interface HostContainer {
  sync: PodSyncContext;
  container: Container;
  slot: ContainerSlot | undefined;
  /** The current or latest run. */
  run: ContainerRun | undefined;
}

export function findContainer(pod: Pod, name: string, context: WhyContext): HostContainer | undefined {
  const sync = findPodOnHost(pod, context);
  const container = allContainers(pod.spec).find((each) => each.name === name);
  const slot = sync?.record.containers[name];
  return sync && container && { sync, container, slot, run: slot?.run ?? slot?.last };
}

/** The same run without its history, so that the program reads its files again. */
export const asNewRun = (
  { id, image, imageID, argv, env, portsInUse }: ContainerRun,
  startedAt: number,
): ContainerRun => ({
  id,
  image,
  imageID,
  argv,
  env,
  startedAt,
  ...(portsInUse && { portsInUse }),
});

/** Removes the time and the source location from a line of a log. */
export function extractLogMessage(line: string): string {
  const structured =
    /^\{.*"(?:error|msg)":("(?:[^"\\]|\\.)*")/.exec(line) ?? /"command failed" err=("(?:[^"\\]|\\.)*")/.exec(line);
  if (structured?.[1]) return JSON.parse(structured[1]);
  return line
    .replace(/^[IWEF]\d{4} [\d:.]+ +\d+ \S+\] |^Error: |^\[FATAL\] /, '')
    .replace(/, see https:.*/, '')
    .trim();
}

/** Returns the error with which the program would exit if it started now, with these arguments. */
export function predictStartError({ sync, container, run }: HostContainer, argv = run?.argv): string | undefined {
  const program = run && argv && predictProgram(sync, container, { ...asNewRun(run, sync.now), argv });
  if (!program?.ending?.code) return undefined;
  const lines = program.logs(program.ending.at).map(({ text }) => text);
  const usage = lines.indexOf('Usage:');
  const block = lines.findIndex((line) => line.endsWith('err=<'));
  if (block >= 0)
    return lines
      .slice(block + 1, -1)
      .map((line) => line.trim())
      .join(' ');
  return extractLogMessage((usage > 0 ? lines[usage - 1] : lines.at(-1)) ?? '');
}

/** A part of an error that a log has literally. Logs escape quotes, and ports and times differ between runs. */
export const findLogFragment = (error: string): string =>
  error
    .split(/["\\\n\t]|\d{5,}|\d+:\d+:\d+/)
    .reduce((longest, part) => (part.length >= longest.length ? part : longest))
    .trim()
    .slice(-40);

/** crictl reads a container's log without the API server. */
export function showContainerLog(host: HostState, container: string, text: Sentence, error: string): Step {
  const command = `sudo crictl logs --tail=8 $(sudo crictl ps -a -q --name '^${container}$' | head -n 1)`;
  return printingError(step(text, command, findLogFragment(error), host.name));
}

export const showJournal = (host: HostState, unit: string, text: Sentence, error: string, filter?: string): Step =>
  printingError(
    step(
      text,
      filter
        ? `sudo journalctl -u ${unit} | grep ${filter} | tail -n 3`
        : `sudo journalctl -u ${unit} -n 20 --no-pager`,
      findLogFragment(error),
      host.name,
    ),
  );

export const showExitedContainer = (host: HostState, name: string): Step =>
  step(
    sentence('controlPlane.exits', { name, host: host.name }),
    `sudo crictl ps -a --name '^${name}$'`,
    'Exited',
    host.name,
  );
