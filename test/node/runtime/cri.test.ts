// Tests the CRI implementation over host state: listing, ID resolution and removal.
import { expect, it } from 'vitest';
import type { ContainerRun, HostPod, HostState } from '#linux/host/index.ts';
import { type ContainerRuntimeServices, createContainerRuntime } from '#node/runtime/index.ts';

const now = 1_000_000;
const run = (id: string, startedAt: number, more: Partial<ContainerRun> = {}): ContainerRun => ({
  id,
  image: 'docker.io/library/a:1',
  imageID: 'docker.io/library/a@sha256:1',
  argv: ['a'],
  env: {},
  startedAt,
  ...more,
});
const ended = (at: number, code = 1): Pick<ContainerRun, 'exit'> => ({
  exit: { at, code, reason: code ? 'Error' : 'Completed' },
});

function machine(pod: Partial<HostPod>): { host: HostState; changed: string[] } & ContainerRuntimeServices {
  const record = {
    uid: 'u',
    namespace: 'default',
    name: 'p',
    seenAt: 0,
    since: {},
    sandbox: { id: 'b0', readyAt: 1, ip: '10.244.1.2' },
    containers: {},
    ...pod,
  };
  const facts = { containerRuntimeVersion: 'containerd://2.2.0', architecture: 'amd64' };
  const host = {
    name: 'node01',
    facts,
    files: {},
    units: {},
    images: [],
    pods: { u: record },
    processes: {},
    bootedAt: 0,
    runtime: 'containerd',
  } as unknown as HostState;
  const changed: string[] = [];
  const registry = (name: string) =>
    name === 'a'
      ? {
          repository: 'docker.io/library/a',
          name: 'docker.io/library/a:latest',
          digest: 'sha256:2',
          bytes: 7,
          durationMs: 5,
        }
      : { error: 'rpc error: code = NotFound desc = none', durationMs: 1 };
  return {
    host,
    changed,
    ...createContainerRuntime({
      host,
      now,
      registry,
      make: { sandbox: () => '', container: () => {}, start: () => undefined },
      use: () => undefined,
      changed: ({ name }) => changed.push(name),
    }),
  };
}

const slot = { restarts: 0, waiting: { reason: '' }, probes: {} };

it('keeps one exited instance of each container', () => {
  const states = (containers: HostPod['containers']): string[] =>
    machine({ containers })
      .runtime.listContainers()
      .map(({ id, state }) => `${id} ${state}`);
  expect(states({ c: { ...slot, run: run('a2', 20), last: run('a1', 10, ended(15)) } })).toEqual([
    'a2 CONTAINER_RUNNING',
    'a1 CONTAINER_EXITED',
  ]);
  expect(states({ c: { ...slot, run: run('a2', 20, ended(25)), last: run('a1', 10, ended(15)) } })).toEqual([
    'a2 CONTAINER_EXITED',
  ]);
  // The exit is scheduled but still in the future.
  expect(states({ c: { ...slot, run: run('a2', 20, ended(now + 1)) } })).toEqual(['a2 CONTAINER_RUNNING']);
});

it('accepts an unambiguous ID prefix', () => {
  const { runtime } = machine({
    containers: { c: { ...slot, run: run('ab1', 20) }, d: { ...slot, run: run('ac1', 20) } },
  });
  expect(runtime.containerStatus('ab').status.metadata).toEqual({ name: 'c', attempt: 0 });
  expect(() => runtime.containerStatus('a')).toThrow(
    'rpc error: code = NotFound desc = an error occurred when try to find container "a": not found',
  );
  expect(runtime.podSandboxStatus('b').status.network.ip).toBe('10.244.1.2');
});

it('stops a container immediately, or gracefully if the timeout allows', () => {
  const stops = { after: 3_000, code: 0 };
  const exit = (timeout: number, program: ContainerRun['stops']) => {
    const { runtime, host, changed } = machine({
      containers: { c: { ...slot, run: run('a1', 20, program ? { stops: program } : {}) } },
    });
    runtime.stopContainer('a1', timeout);
    expect(changed).toEqual(['p']);
    return host.pods.u?.containers.c?.run?.exit;
  };
  expect(exit(0, stops)).toEqual({ at: now, code: 137, reason: 'Error' });
  expect(exit(10, stops)).toEqual({ at: now + 3_000, code: 0, reason: 'Completed' });
  expect(exit(2, stops)).toEqual({ at: now + 2_000, code: 137, reason: 'Error' });
  expect(exit(10, 'never')).toEqual({ at: now + 10_000, code: 137, reason: 'Error' });
});

it("removing a sandbox removes its containers but keeps the kubelet's record of them", () => {
  const { runtime, host } = machine({
    stopped: { id: 'b9', readyAt: 0, ip: '' },
    containers: { c: { ...slot, run: run('a1', 20) } },
  });
  runtime.removePodSandbox('b0');
  expect(runtime.listContainers()).toEqual([]);
  expect(runtime.listPodSandbox().map(({ id, state }) => `${id} ${state}`)).toEqual(['b9 SANDBOX_NOTREADY']);
  expect(host.pods.u?.containers.c?.run).toMatchObject({ id: 'a1', removed: 'running', exit: { code: 137 } });
});

it('an image appears after its pull completes, and only in its namespace', () => {
  const { images, imagesOf } = machine({});
  const pull = imagesOf('default').pullImage('a');
  expect(imagesOf('default').listImages()).toEqual([]);
  pull.done();
  expect(imagesOf('default').imageStatus('a').image?.id).toBe(pull.imageRef);
  expect(images.listImages()).toEqual([]);
  expect(() => images.pullImage('b').done()).toThrow('rpc error: code = NotFound desc = none');
});
