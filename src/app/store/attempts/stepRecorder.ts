// Records one step of an attempt, such as a command line. No method throws, except with an error of the tracked work.

import { join } from 'node:path';
import type { Cluster, ClusterState } from '#cluster/index.ts';
import type { AttemptTag } from '#cluster/state.ts';
import type { ApiRequest, ApiResponse, Transport } from '#kubernetes/client/index.ts';
import { EffectLog } from '#lib/effects.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { stripStyles } from '#lib/formats/printable.ts';
import type { AttemptEventBody, StepEvent, StepOrigin } from '#practice/review/record.ts';
import { logRequest } from '#practice/terminal/requestEffects.ts';
import { packCluster } from '../pack.ts';
import { trackSandbox, watchClusterState } from './changes.ts';
import { appendEvent, attemptDirectory, journalPath, sizeOfFile } from './journal.ts';
import { appendState } from './states.ts';
import { recordWorkFiles } from './workFiles.ts';

/** A lease that is held whenever a recorder is created or tracks work. */
export interface RecordedLease {
  readonly directory: string;
  readonly cluster: Cluster;
}

/** The limit for a command line, and for all the input of one step, in characters. */
const maxTextLength = 32 * 1024;
/** How much recent output is searched for evidence. */
const maxOutputLength = 256 * 1024;

const truncate = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length)}…` : text);

const runsCommand = ({ path }: ApiRequest): boolean => /\/pods\/[^/]+\/(exec|attach)$/.test(path);

const mayWrite = (request: ApiRequest): boolean =>
  (request.method !== 'GET' || runsCommand(request)) && !request.query?.dryRun;

/** Like `watchClusterState` for an API request. A command in a container may change its files. */
const watchRequest = (request: ApiRequest) => (state: ClusterState) => {
  const { revision } = state.etcd;
  return () => runsCommand(request) || state.etcd.revision !== revision;
};

let stepCount = 0;

export class StepRecorder {
  readonly effects = new EffectLog();
  private readonly id = `${process.pid}.${stepCount++}`;
  private readonly directory: string;
  private isStarted = false;
  /** The size of the journal if no other step has written to it since this one last tracked work. */
  private expectedSize = -1;
  private stateBefore: string[] | undefined;
  private isChangeRecorded = false;
  private output = '';
  private hasNewOutput = false;
  private readonly shownFaults = new Set<number>();
  private remainingInputLength = maxTextLength;

  /** A step that is not a command is recorded only if it changes something. */
  constructor(
    private readonly lease: RecordedLease,
    private readonly tag: AttemptTag,
    private readonly origin: StepOrigin,
  ) {
    this.directory = attemptDirectory(lease.directory, tag.id);
    if (origin.kind === 'command') this.start();
  }

  private start(): void {
    this.isStarted = true;
    const files = ignoreErrors(() =>
      recordWorkFiles(this.directory, join(this.lease.directory, 'work', this.tag.place)),
    );
    if (files) this.append({ type: 'files', files, isSettled: false });
    this.add({ type: 'start', ...this.origin, line: truncate(this.origin.line, maxTextLength) });
  }

  private append(event: AttemptEventBody): void {
    this.expectedSize += ignoreErrors(() => appendEvent(this.directory, { ...event, at: Date.now() })) ?? 0;
  }

  private add(event: StepEvent): void {
    if (this.isStarted) this.append({ ...event, step: this.id });
  }

  /**
   * Runs synchronous work, and saves the state before it if it changes the cluster. One state covers all changes of the
   * step until another step comes in between.
   */
  track<Result>(action: () => Result, watch: (state: ClusterState) => () => boolean = watchClusterState): Result {
    const hasChanged = ignoreErrors(() => {
      const { state } = this.lease.cluster;
      if (state.attempt?.id !== this.tag.id) return undefined;

      const size = sizeOfFile(journalPath(this.directory));
      if (size !== this.expectedSize) [this.stateBefore, this.isChangeRecorded] = [undefined, false];
      this.expectedSize = size;
      if (this.isChangeRecorded) return undefined;

      this.stateBefore ??= packCluster(state);
      return watch(state);
    });
    try {
      return action();
    } finally {
      if (hasChanged && ignoreErrors(hasChanged)) this.recordChange();
    }
  }

  /** Like `track` for an API request. */
  trackRequest(request: ApiRequest, send: () => ApiResponse): ApiResponse {
    const response = this.trackWrite(request, send);
    logRequest(this.effects, request, response);
    return response;
  }

  /** A read costs nothing. */
  private trackWrite(request: ApiRequest, send: () => ApiResponse): ApiResponse {
    if (!mayWrite(request)) return send();
    // The work that an earlier write left for later must not count as this request's change.
    if (this.lease.cluster.hasDeferredWork) this.lease.cluster.settle();
    return this.track(send, watchRequest(request));
  }

  private recordChange(): void {
    this.isChangeRecorded = true;
    if (!this.isStarted) this.start();
    this.add({ type: 'change', before: ignoreErrors(() => appendState(this.directory, this.stateBefore as string[])) });
  }

  recordInput(name: string, text: string): void {
    if (this.remainingInputLength <= 0) return;
    this.add({ type: 'input', name, text: truncate(text, this.remainingInputLength) });
    this.remainingInputLength -= text.length + name.length;
  }

  recordEditor(from: number): void {
    this.add({ type: 'editor', from });
  }

  /** The output is examined but not stored. */
  addOutput(text: string): void {
    this.output += text;
    this.hasNewOutput = true;
    if (this.output.length > 2 * maxOutputLength) this.outputShown();
  }

  /** Call when the output so far has reached the screen. */
  outputShown(): void {
    if (!this.hasNewOutput) return;
    this.hasNewOutput = false;
    const { evidence = [] } = this.tag;
    const text = evidence.length > 0 ? stripStyles(this.output).replaceAll('\r', '') : '';
    for (const [fault, pattern] of evidence.entries()) {
      const match = this.shownFaults.has(fault) ? null : ignoreErrors(() => new RegExp(pattern, 'm').exec(text));
      if (!match) continue;
      this.shownFaults.add(fault);
      // Only the first line counts, so that a pattern that spans unrelated lines does not seem specific.
      this.add({ type: 'evidence', fault, length: match[0].replace(/\n.*/s, '').replace(/ +/g, ' ').length });
    }
    this.output = this.output.slice(-maxOutputLength);
  }

  /** Call if the line continues in another cluster. If it has only connected to another exam task, it belongs to that one. */
  leaveCluster(): void {
    const { programs, filesWritten } = this.effects.summarize(0);
    const hasWork = filesWritten.length > 0 || programs.some(({ argv }) => argv[0] !== 'cka-lab');
    if (this.tag.isExamTask && !hasWork && !this.isChangeRecorded) this.add({ type: 'moved' });
  }

  /** Only a command that ran to its end has a status. */
  end(status?: number): void {
    this.outputShown();
    this.add({ type: 'effects', effects: this.effects.summarize(status) });
    if (status !== undefined) this.add({ type: 'end', status });
  }
}

/** Returns undefined unless the cluster belongs to an attempt that is recorded. */
export function recordStep(lease: RecordedLease, origin: () => StepOrigin): StepRecorder | undefined {
  const { attempt } = lease.cluster.state;
  return attempt && ignoreErrors(() => new StepRecorder(lease, attempt, origin()));
}

/** Like `trackSandbox` for the requests of a client. */
export const trackSandboxRequests = (lease: RecordedLease, transport: Transport): Transport => ({
  ...transport,
  request(request) {
    const { state } = lease.cluster;
    const send = (): ApiResponse => transport.request(request);
    return state.isUntouched && mayWrite(request) ? trackSandbox(state, send, watchRequest(request)) : send();
  },
});

/** Records each write of a real API client as a step, so that its effect is not credited to a command. */
export const recordClientWrites = (lease: RecordedLease, transport: Transport): Transport => ({
  ...transport,
  request(request) {
    const send = (): ApiResponse => transport.request(request);
    const recorder = recordStep(lease, () => ({ kind: 'client', line: `${request.method} ${request.path}` }));
    const response = recorder ? recorder.trackRequest(request, send) : send();
    recorder?.end();
    return response;
  },
});

/** Runs an editor's write to a host. `paths` lists the files that it is about to write. */
export function recordEditorSave<Result>(
  lease: RecordedLease,
  host: string,
  paths: readonly string[],
  write: () => Result,
): Result {
  const line = paths.join(' ');
  const recorder = line ? recordStep(lease, () => ({ kind: 'save', line, host })) : undefined;
  if (!recorder) return trackSandbox(lease.cluster.state, write);
  const result = recorder.track(write);
  for (const path of paths) recorder.effects.addFile('filesWritten', { host, path });
  recorder.end();
  return result;
}
