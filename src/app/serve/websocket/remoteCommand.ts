// exec and attach for external clients: relays stdin, output and the exit status over the connection's channels.

import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { queryFlag } from '#kubernetes/apiserver/route.ts';
import { type ExecResponse, endOfInputKey } from '#kubernetes/client/index.ts';
import { toBytes } from '#lib/formats/bytes.ts';
import type { Json } from '#lib/json.ts';
import type { HttpRequestTarget } from '../http/incoming.ts';
import { type ContainerLogSnapshot, readLogSnapshot } from '../http/log.ts';
import { toErrorResponse } from '../http/response.ts';
import { requireTransport, type ServerContext } from '../serverContext.ts';
import { type ChannelConnection, type OpenChannels, remoteCommandChannels } from './channels.ts';
import { RemoteStdin } from './input.ts';
import { buildUpgradeApiRequest } from './requests.ts';

/**
 * The older protocol cannot signal the end of stdin. For a command that reads all of it, this many milliseconds of
 * silence count as the end, before and after the first data.
 */
const stdinIdleTimeoutsMs = { before: 2000, after: 300 };
/** The polling interval for an attached container, in milliseconds. */
const pollIntervalMs = 200;

/** `follow` is set for attach when the container reads no input, so only its log can be shown. */
type ExecStepResult = ExecResponse & { follow?: boolean };

/** Builds the Status object that reports a command's exit code. */
const exitCodeToStatus = (exitCode: number): Json =>
  exitCode === 0
    ? { metadata: {}, status: 'Success' }
    : {
        metadata: {},
        status: 'Failure',
        message: `command terminated with non-zero exit code: error executing command, exit code ${exitCode}`,
        reason: 'NonZeroExitCode',
        details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
      };

export class RemoteCommandSession {
  private readonly input: RemoteStdin;
  private readonly isTerminal: boolean;
  private connection: ChannelConnection | undefined;
  private timer: NodeJS.Timeout | undefined;
  private isClosed = false;
  private idleTimeoutMs = stdinIdleTimeoutsMs.before;
  private wantsAll = false;
  private options: Json = {};

  constructor(
    private readonly front: ServerContext,
    private readonly incoming: IncomingMessage,
    private readonly target: HttpRequestTarget,
    private readonly hasCloseSignal: boolean,
  ) {
    this.isTerminal = queryFlag(target, 'tty');
    this.input = new RemoteStdin(this.isTerminal, (text) => this.send(remoteCommandChannels.stdout, text));
    if (!queryFlag(target, 'stdin')) this.input.end();
  }

  start(open: OpenChannels): void {
    this.connection = open({
      message: (channel, bytes) => this.receive(channel, bytes),
      ended: (channel) => (channel === remoteCommandChannels.stdin ? this.input.end() : undefined),
      closed: () => this.dispose(),
    });
    this.connection.ready
      .then(() => this.run())
      .then(
        (status) => this.send(remoteCommandChannels.error, JSON.stringify(status)),
        (error) => this.send(remoteCommandChannels.error, JSON.stringify(toErrorResponse(error).body)),
      )
      .then(() => this.connection?.close());
  }

  private dispose(): void {
    this.isClosed = true;
    clearTimeout(this.timer);
    this.input.end();
  }

  private receive(channel: number, bytes: Buffer): void {
    if (channel === remoteCommandChannels.stdin) this.input.add(bytes);
    this.idleTimeoutMs = stdinIdleTimeoutsMs.after;
    if (this.wantsAll) this.wait();
  }

  private wait(): void {
    clearTimeout(this.timer);
    if (!this.hasCloseSignal && !this.isTerminal && !this.isClosed)
      this.timer = setTimeout(() => this.input.end(), this.idleTimeoutMs);
  }

  private all(): Promise<string> {
    this.wantsAll = true;
    this.wait();
    return this.input.all();
  }

  private async sendStep(body: Json): Promise<ExecStepResult> {
    const request = buildUpgradeApiRequest(this.front, this.incoming, 'POST', this.target.path, {
      query: this.target.query,
      body: { ...this.options, ...body },
    });
    const { code, body: result } = await this.front.turns.enqueue((cluster) =>
      requireTransport(this.front, cluster).request(request),
    );
    if (code >= 400) throw new ApiError(result);
    return result;
  }

  private async until(instant: number): Promise<void> {
    for (let left = instant - this.front.turns.now; left > 0 && !this.isClosed; left = instant - this.front.turns.now)
      await sleep(Math.min(left, pollIntervalMs));
  }

  private async show({ output, endsAt, exitCode }: ExecStepResult): Promise<void> {
    for (const { at, text, stream } of output) {
      await this.until(at);
      // A terminal has a single stream and needs CRLF line endings.
      if (this.isTerminal) this.send(remoteCommandChannels.stdout, text.replace(/\r?\n/g, '\r\n'));
      else this.send(remoteCommandChannels[stream], text);
    }
    if (exitCode !== undefined) await this.until(endsAt);
  }

  /** A client that cannot signal the end of stdin may be driving a shell, so its input is processed line by line. */
  private async begin(): Promise<ExecStepResult> {
    const result = await this.sendStep({});
    if (result.wants !== 'input' || this.hasCloseSignal) return result;
    this.options = { byLines: true };
    return this.sendStep({});
  }

  private async run(): Promise<Json> {
    let result = await this.begin();
    if (result.follow) return this.follow();
    while (result.exitCode === undefined && !this.isClosed) {
      await this.show(result);
      if (result.wants === 'input') result = await this.sendStep({ stdin: await this.all() });
      else if (result.wants === 'line') {
        if (this.isTerminal) this.send(remoteCommandChannels.stdout, result.prompt ?? '');
        result = await this.sendStep({ stdin: (await this.input.line()) ?? endOfInputKey, session: result.session });
      } else {
        await this.until(result.endsAt);
        result = await this.sendStep({ stdin: '' });
      }
    }
    await this.show(result);
    return exitCodeToStatus(result.exitCode ?? 0);
  }

  /** Streams the container's new output until it exits. */
  private async follow(): Promise<Json> {
    const [container] = this.target.query.container ?? [];
    const query: Record<string, string> = { attached: 'true', ...(container ? { container } : {}) };
    const request = buildUpgradeApiRequest(
      this.front,
      this.incoming,
      'GET',
      this.target.path.replace(/attach$/, 'log'),
      { query },
    );
    const next = (): Promise<ContainerLogSnapshot> =>
      this.front.turns.enqueue((cluster) => readLogSnapshot(requireTransport(this.front, cluster), request));
    let seen = await next();
    while (seen.isRunning && !this.isClosed) {
      await sleep(pollIntervalMs);
      const now = await next();
      if (now.text.startsWith(seen.text))
        this.send(
          remoteCommandChannels.stdout,
          this.isTerminal ? now.text.slice(seen.text.length).replace(/\n/g, '\r\n') : now.text.slice(seen.text.length),
        );
      seen = now;
    }
    return exitCodeToStatus(0);
  }

  private send(channel: number, text: string): void {
    if (text !== '') this.connection?.send(channel, Buffer.from(toBytes(text)));
  }
}
