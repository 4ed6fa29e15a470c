// Converts the fields of a cluster that early builds wrote in another shape.
import { copyEtcdState } from '#cluster/etcd/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type ContainerRun, findRunOfProgram, type HostState, isActive } from '#linux/host/index.ts';
import { loadKubeletClient } from '#node/kubelet/index.ts';
import type { Migration } from '../savedKinds.ts';

/** `lostServer` is the address that a disconnected kubelet has read at its start, and `apiFailure` any other error. */
function convertKubeletError(host: HostState & { lostServer?: string; apiFailure?: string }, now: Instant): void {
  const { lostServer, apiFailure } = host;
  delete host.lostServer;
  delete host.apiFailure;
  if (!(lostServer ?? apiFailure) || host.kubeletClient || !isActive(host, 'kubelet')) return;

  host.kubeletClient = loadKubeletClient(host, now);
  if (host.kubeletClient.access && lostServer) host.kubeletClient.access.server = lostServer;
  host.apiError = { layer: 'address', cause: '', requests: {}, isRecorded: true };
}

type OldInput = { name?: string; addresses?: string[]; outcome?: string; port?: number };

/** A program's lookup had the addresses without the DNS response, and its connection to the server had no `speaks`. */
function convertInput(input: unknown): unknown {
  const { name, addresses, outcome, port } = (input ?? {}) as OldInput;
  if (!addresses) return outcome === 'open' && port === 53 ? { ...(input as OldInput), speaks: true } : input;

  const answers = addresses.map((data) => ({ name: `${name}.`, ttl: 30, type: 'A', data }));
  return { status: 200, body: JSON.stringify([{ status: 'NOERROR', answers }]) };
}

type LogLines = ContainerRun['pendingLogLines'];

/** `said` is the output of attached sessions, in chunks, and `read` has the files that a server has read. */
function convertRun(run: ContainerRun & { said?: LogLines; asked?: LogLines; read?: Record<string, string> }): void {
  const { said, read, asked = [], startedAt } = run;
  const lines = said?.flatMap((chunk) =>
    chunk.text
      .replace(/\n$/, '')
      .split('\n')
      .map((text) => ({ ...chunk, text })),
  );
  if (lines) run.asked = [...asked, ...lines];
  if (read) run.past ??= { until: startedAt - 1, read };
  if (said) delete run.said;
  if (read) delete run.read;

  const { heard }: { until?: Instant; heard?: { answers: unknown[] } } = run.past ?? {};
  if (heard) heard.answers = heard.answers.map(convertInput);
}

/** A single etcd had the time at which it opened its database, and the `name` in that file. */
function convertEtcd({ data, etcd, hosts }: ClusterState): void {
  const single = data as (ClusterState['data'] & { openedAt?: Instant; name?: string }) | undefined;
  if (single?.openedAt === undefined) return;

  if (!single.members && single.name !== undefined)
    Object.assign(single.closed, { [single.name]: copyEtcdState(etcd) });
  // Without members, an etcd that is running adopts the live database. One that starts later must read its files.
  if (!hosts.some((host) => findRunOfProgram(host, 'etcd'))) single.members ??= {};
  delete single.openedAt;
  delete single.name;
}

export const unifyClusterShapes: Migration = {
  cluster(state) {
    convertEtcd(state);
    for (const host of state.hosts) {
      convertKubeletError(host, state.sim.now);
      const slots = Object.values(host.pods).flatMap(({ containers }) => Object.values(containers));
      for (const run of slots.flatMap((slot) => [slot.run, slot.last])) if (run) convertRun(run);
    }
    return state;
  },
};
