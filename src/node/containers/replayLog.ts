// Records the inputs that a container's program reads, so that a replay of the program sees the same ones.

import type { Instant } from '#lib/sim/index.ts';
import type { Connection, NetworkClient } from '#lib/wire/index.ts';
import type { FileGrowth } from '#linux/shell/index.ts';
import type { ContainerRequest, ContainerResponse, PackedInputs, ProgramReplayState } from './program.ts';

const unpackInputs = ({ values: answers, order }: PackedInputs): unknown[] =>
  order.flatMap((place) => (place < 0 ? Array<null>(-place).fill(null) : [answers[place]]));

function packInputs(inputs: readonly unknown[]): PackedInputs | undefined {
  const places = new Map<string, number>();
  const answers: unknown[] = [];
  const order: number[] = [];
  for (const answer of inputs) {
    const last = order.at(-1);
    if (answer === null && last !== undefined && last < 0) order[order.length - 1] = last - 1;
    else if (answer === null) order.push(-1);
    else {
      const text = JSON.stringify(answer);
      const index = places.getOrInsertComputed(text, () => answers.push(answer) - 1);
      order.push(index);
    }
  }
  return order.length > 0 ? { values: answers, order } : undefined;
}

/** Records when another program's write ended a wait. The write itself is forgotten once the file is written again. */
const isWakeUp = (entry: unknown): entry is { wokeAt: Instant } =>
  typeof entry === 'object' && entry !== null && 'wokeAt' in entry;

/** What a follower such as `tail -f` has read. */
export interface RecordedGrowth extends FileGrowth {
  isOnlyPrinted?: true;
}

const isPrintedGrowth = (entry: unknown): entry is RecordedGrowth =>
  typeof entry === 'object' && entry !== null && 'isOnlyPrinted' in entry;

export class ReplayLog {
  /** A wake-up is recorded only once it has led to an input. */
  private unrecordedWakeUp: Instant | undefined;
  private next = 0;
  private inputs: unknown[];
  /**
   * Whether calls are recorded and replayed. False while fast-forwarding to the loop checkpoint and after a server has
   * started.
   */
  private isOpen: boolean;
  private checkpoints = 0;
  private hasSideEffects = false;
  private isRenewed = false;
  private readonly known = new Set<string>();
  private read: Record<string, string | null>;

  constructor(private readonly past: ProgramReplayState | undefined) {
    this.read = { ...past?.read };
    this.isOpen = past?.from === undefined;
    this.inputs = past?.inputs ? unpackInputs(past.inputs) : [];
  }

  /** Whether the replay has caught up, so the next call is a new one. */
  get isCaughtUp(): boolean {
    return this.next >= this.inputs.length;
  }

  /** Identifies the time since the last checkpoint, which a replay runs again. Undefined while nothing is recorded. */
  get section(): number | undefined {
    return this.isOpen ? this.checkpoints : undefined;
  }

  /** Whether a call since the last checkpoint has had an external side effect. */
  get hadSideEffect(): boolean {
    return this.hasSideEffects;
  }

  /** Returns the recorded result while replaying; otherwise makes the call and records its result. */
  recall<Result>(ask: () => Result): Result {
    if (!this.isOpen) return ask();
    if (this.unrecordedWakeUp !== undefined) this.next = this.inputs.push({ wokeAt: this.unrecordedWakeUp });
    this.unrecordedWakeUp = undefined;

    const place = this.next;
    // Nested calls made to compute the result are folded into this entry.
    if (this.isCaughtUp) this.inputs.splice(place, Number.POSITIVE_INFINITY, ask() ?? null);
    this.next = place + 1;

    const recorded = this.inputs[place];
    return (recorded === null ? undefined : recorded) as Result;
  }

  /** While replaying, the time at which a write ended the wait that the program is in. */
  get recordedWakeUp(): Instant | undefined {
    const entry = this.isOpen ? this.inputs[this.next] : undefined;
    return isWakeUp(entry) ? entry.wokeAt : undefined;
  }

  /** Call when a write ends a wait. */
  wakeUp(at: Instant): void {
    if (this.recordedWakeUp !== undefined) this.next += 1;
    else if (this.isOpen && this.isCaughtUp) this.unrecordedWakeUp = at;
  }

  /** Ends the replay early, because the rest of the log was recorded by a version that made other calls. */
  discardRest(): void {
    this.inputs.length = this.next;
  }

  /**
   * Registers the inputs since the last loop head. Returns whether all were seen before and the program had no external
   * side effects.
   */
  hadNoNewInputs(): boolean {
    const before = this.known.size;
    for (const answer of this.inputs) if (answer !== null && !isWakeUp(answer)) this.known.add(JSON.stringify(answer));
    return !this.hasSideEffects && this.known.size === before;
  }

  /** Records that a call had an external side effect. */
  recordSideEffect(): void {
    this.hasSideEffects = true;
  }

  /** Discards the inputs consumed so far, which no longer matter. */
  forget(): void {
    this.inputs = this.inputs.slice(this.next);
    this.next = 0;
    this.checkpoints += 1;
    this.hasSideEffects = false;
  }

  /**
   * Joins the consecutive rounds of a follower, so that a replay wakes it once instead of for each line. Call it only
   * once their output is committed.
   */
  joinFollowedText(): void {
    const joined: unknown[] = [];
    for (const entry of this.inputs.slice(0, this.next)) {
      const [firstWakeUp, first, wakeUp] = joined.slice(-3);
      const isSecondRound = isWakeUp(firstWakeUp) && isPrintedGrowth(first) && isWakeUp(wakeUp);
      if (isSecondRound && isPrintedGrowth(entry) && !entry.isRewritten)
        joined.splice(-3, 3, wakeUp, { ...first, added: first.added + entry.added });
      else joined.push(entry);
    }

    this.inputs = joined.concat(this.inputs.slice(this.next));
    this.next = joined.length;
  }

  open(): void {
    this.isOpen = true;
  }

  close(): void {
    this.isOpen = false;
  }

  /** Starts a server, and snapshots the mutable files that it reads during startup. */
  begin<Server>(
    file: (path: string) => string | undefined,
    mayChange: (path: string) => boolean,
    run: (file: (path: string) => string | undefined) => Server,
  ): Server {
    const { read } = this;
    let begins = true;
    const server = run((path) => {
      if (Object.hasOwn(read, path)) return read[path] ?? undefined;
      const text = file(path);
      if (begins && mayChange(path)) read[path] = text ?? null;
      return text;
    });
    begins = false;
    return server;
  }

  /** Refreshes the file snapshots after the server has reread its files. */
  renew(file: (path: string) => string | undefined): void {
    this.read = Object.fromEntries(Object.keys(this.read).map((path) => [path, file(path) ?? null]));
    this.isRenewed = true;
  }

  /** Returns the state to save for the next replay, omitting empty fields. */
  toSavedState(until: Instant, from: ProgramReplayState['from']): ProgramReplayState {
    const inputs = packInputs(this.inputs.slice(0, this.next));
    const { readAt, renewedAt } = this.past ?? {};
    const read = Object.keys(this.read).length > 0 ? { read: this.read } : {};
    return {
      until,
      ...(inputs ? { inputs: inputs } : {}),
      ...(from ? { from } : {}),
      ...read,
      ...(readAt === undefined ? {} : { readAt }),
      ...(renewedAt === undefined || this.isRenewed ? {} : { renewedAt }),
    };
  }
}

type RecordedConnection =
  | Exclude<Connection, { outcome: 'open' }>
  | { outcome: 'open'; ip: string; port: number; isWeb: boolean; speaks?: true };

/** Wraps a program's network client so that its results are recorded and replayed. */
export function withNetworkReplay(reach: NetworkClient, replayLog: ReplayLog): NetworkClient {
  function connect(ip: string, port: number, at: Instant, protocol?: 'TCP' | 'UDP'): Connection {
    let created: Connection | undefined;
    const make = (): Connection => (created ??= reach.connect(ip, port, at, protocol));
    const recorded = replayLog.recall((): RecordedConnection => {
      const found = make();
      return found.outcome === 'open'
        ? {
            outcome: 'open',
            ip: found.ip,
            port: found.port,
            isWeb: found.listener.respond !== undefined,
            ...(found.listener.converse ? { speaks: true as const } : {}),
          }
        : { outcome: found.outcome };
    });
    if (recorded.outcome !== 'open') return created ?? recorded;
    const ask =
      (way: 'respond' | 'converse') =>
      (request: ContainerRequest): ContainerResponse =>
        replayLog.recall(() => {
          if (!['GET', 'HEAD', 'dns'].includes(request.method)) replayLog.recordSideEffect();
          const found = make();
          const { status, body, headers, took, notice } = (found.outcome === 'open'
            ? found.listener[way]?.(request)
            : undefined) ?? { status: 502, body: '' };
          return {
            status,
            body,
            ...(headers ? { headers } : {}),
            ...(took ? { took } : {}),
            ...(notice ? { notice } : {}),
          };
        });
    return {
      outcome: 'open',
      ip: recorded.ip,
      port: recorded.port,
      listener: {
        ...(recorded.isWeb ? { respond: ask('respond') } : {}),
        ...(recorded.speaks ? { converse: ask('converse') } : {}),
        abort: created?.outcome === 'open' ? created.listener.abort : undefined,
      },
    };
  }
  return {
    connect,
    respondsToPing: (ip, at, echo) => replayLog.recall(() => reach.respondsToPing(ip, at, echo)),
    catalogue: () => reach.catalogue(),
  };
}
