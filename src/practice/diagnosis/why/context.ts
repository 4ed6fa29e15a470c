// Gives the explainers a copy of a cluster, and runs commands on further copies while it observes what they do.

import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { observeTraffic } from '#cluster/trafficLog.ts';
import type { ApiRequest, ApiResponse } from '#kubernetes/client/index.ts';
import { EffectLog, type PatchAttempt } from '#lib/effects.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { deepCopy } from '#lib/json.ts';
import { maxScriptWork } from '#lib/limits.ts';
import { WorkBudget } from '#lib/sim/index.ts';
import { CallbackSink, type DriverProgram, type ShellIo, TextSource } from '#linux/shell/index.ts';
import { openScriptShell } from '../../runner/scripts/run.ts';
import { createLabWorld } from '../../runner/world.ts';
import { withHostPrograms } from '../../terminal/commandEnvironment.ts';
import { runWithFileWatch } from '../../terminal/hostFileWatcher.ts';
import type { SavedShell } from '../../terminal/index.ts';
import { loginOf } from '../../terminal/login.ts';
import { EndlessWait, runToCompletion } from '../../terminal/scripts/driver.ts';
import { createTerminal } from '../../terminal/scripts/userScript.ts';
import type { CommandTrace, UserShell, WhyContext } from '../../why/types.ts';

/** A command that can be run on any copy of the cluster. */
export interface UserCommand {
  line: string;
  host: string;
  start(cluster: Cluster, write: (text: string) => void, effects: EffectLog): DriverProgram<number>;
  /** Returns another command line in the same shell. */
  withLine?(line: string, input?: string): UserCommand;
  /** Set if its files are on the user's own computer. */
  files?: Pick<UserShell, 'readFile' | 'listFiles'>;
  /** Its standard input. */
  input?: string | undefined;
  /** Set if the command has already run on the cluster, and may have partly succeeded. */
  recordedOutput?: string | undefined;
  /** Set if it runs on the user's own computer, and so does not use the kubeconfig of `host`. */
  kubeconfig?: CommandTrace['kubeconfig'];
  /** The host that the open task names. */
  taskHost?: string | undefined;
}

/** How long a command may run, in simulated milliseconds. A TCP connection times out sooner. */
const commandTimeout = 300_000;
const maxOutputLength = 256 * 1024;

export const copyCluster = (state: ClusterState): Cluster => withHostPrograms(openClusterCopy(state));

/** A command line in a new login shell. */
export const commandOnHost = (host: string, line: string, input?: string): UserCommand => ({
  line,
  host,
  withLine: (...other) => commandOnHost(host, ...other),
  start(cluster, write, effects) {
    const { state } = cluster;
    const shell = openScriptShell(
      cluster,
      { host: host === 'base' ? workHostOf(state).name : host },
      loginOf(state).user,
      effects,
    );
    const out = new CallbackSink(write);
    const io: ShellIo = { input: new TextSource(input), out, err: out, more: new Map() };
    return runWithFileWatch(() => cluster, shell.run(line, io));
  },
});

/** A command line in a shell of the user, with its directory, variables and aliases. */
export const commandInShell = (shell: SavedShell, line: string, input?: string): UserCommand => ({
  line,
  host: shell.host,
  input,
  withLine: (...other) => commandInShell(shell, ...other),
  start(cluster, write, effects) {
    const terminal = createTerminal(cluster, { shells: [shell] });
    return terminal.observer.log(effects, terminal.script(line, { out: write, err: write }, new TextSource(input)));
  },
});

const maxPatches = 200;

class PatchLog extends EffectLog {
  readonly patches: PatchAttempt[] = [];

  override notePatch(attempt: PatchAttempt): void {
    if (this.patches.length < maxPatches) this.patches.push(deepCopy(attempt));
  }
}

type Serve = (request: ApiRequest) => ApiResponse;

/** Makes a write succeed again if it fails only because the command's first run has made it. */
function repeatWrite(serve: Serve, request: ApiRequest, recordedOutput: string): ApiResponse {
  const response = serve(request);
  const { reason, message, details } = response.code >= 400 ? response.body : ({} as ApiResponse['body']);
  if (reason === undefined || recordedOutput.includes(message)) return response;
  if (request.method === 'DELETE' && reason === 'NotFound')
    return { ...response, code: 200, body: { kind: 'Status', apiVersion: 'v1', status: 'Success', details } };
  if (request.method !== 'POST' || reason !== 'AlreadyExists') return response;

  const existing = { ...request, path: `${request.path}/${details.name}`, query: {}, body: undefined };
  if (details.kind !== 'pods') return { ...serve({ ...existing, method: 'GET' }), code: 201 };

  // The Pod has to run again, because its program may be what failed.
  serve({ ...existing, method: 'DELETE', body: { gracePeriodSeconds: 0 } });
  return serve(request);
}

/** Runs a command, which changes `cluster`. */
export function traceCommand(cluster: Cluster, command: UserCommand): CommandTrace {
  const { state, server } = cluster;
  const { line, host, input = '', recordedOutput, kubeconfig } = command;
  const requests: CommandTrace['requests'][number][] = [];
  const denials: CommandTrace['denials'][number][] = [];
  const effects = new PatchLog();
  let output = '';
  let status: number | undefined;
  let isExternal = false;
  cluster.catchUp();
  delete state.trafficLog;
  observeTraffic(state, { isComplete: true });

  const serve = server.request.bind(server);
  const authorize = server.authorize.bind(server);
  server.request = (request) => {
    // Components make requests too. Only the user and programs in Pods present a credential.
    if (request.credential.kind === 'component') return serve(request);
    isExternal = true;
    const response = recordedOutput === undefined ? serve(request) : repeatWrite(serve, request, recordedOutput);
    isExternal = false;
    requests.push({ request, response });
    return response;
  };

  server.authorize = (attributes) => {
    const decision = authorize(attributes);
    if (isExternal && !decision.allowed) denials.push(attributes);
    return decision;
  };

  const write = (text: string): void => {
    output = (output + text).slice(-maxOutputLength);
  };
  try {
    const limits = { work: new WorkBudget(maxScriptWork), total: commandTimeout };
    status = runToCompletion(command.start(cluster, write, effects), cluster, { input: () => input }, limits);
  } catch (error) {
    if (!(error instanceof EndlessWait)) throw error;
  }

  const flows = cluster.state.trafficLog?.flows ?? [];
  delete state.trafficLog;
  return {
    host: host === workHostOf(state).name ? 'base' : host,
    command: line,
    status,
    output,
    flows,
    requests,
    denials,
    effects: effects.summarize(status),
    lookups: effects.lookups,
    patches: effects.patches,
    kubeconfig,
  };
}

/** The start of an error of the shell, such as `-bash: ` at a prompt, or `bash: line 3: ` in a script. */
const shellPrefix = /^-?(?:ba)?sh: (?:-c: )?(?:line \d+: )?/gm;

/** A UID, the ID of a container or an exec, or the suffix of a generated name. */
const generatedText = /\b[\da-f]{8}(?:-?[\da-f])*\b|[bcdfghj-np-tv-xz24-9]{5,}\b/g;

/**
 * Whether a repeated command hangs, or fails as it did before. Times, ports and generated names differ, and a terminal adds
 * or hides lines.
 */
export function repeatsError({ status, output, effects }: CommandTrace, error: string): boolean {
  const normalize = (text: string): string =>
    text
      .replace(shellPrefix, '')
      .replace(generatedText, '')
      .replace(/[\d\s*]+/g, '');
  // A long error may have been cut within an ID.
  const [start = ''] = error.split(/[\w-]*…/);
  return status === undefined || normalize(`${effects?.error?.text ?? ''}\n${output}`).includes(normalize(start));
}

/** Each call of the result runs on a new copy of `state`. */
export function openUserShell(state: ClusterState, { withLine, files, input }: UserCommand): UserShell | undefined {
  if (!withLine) return undefined;
  const run = (line: string, text = input): CommandTrace =>
    traceCommand(copyCluster(state), { ...withLine(line, text), input: text });
  const read = (line: string): string | undefined => {
    const { status, output } = run(line);
    return status === 0 ? output : undefined;
  };
  return {
    run,
    readFile: (path) => read(`cat ${path}`),
    listFiles: (path) =>
      read(`find ${quoteWord(path)} -maxdepth 2 -type f`)
        ?.split('\n')
        .filter(Boolean) ?? [],
    ...files,
  };
}

/** `state` is not changed. */
export function createWhyContext(state: ClusterState): WhyContext {
  const cluster = copyCluster(state);
  cluster.settle();
  return {
    cluster,
    client: createLabWorld(cluster).client,
    run: (host, line) => traceCommand(copyCluster(cluster.state), commandOnHost(host, line)),
    fork: () => createWhyContext(cluster.state),
  };
}
