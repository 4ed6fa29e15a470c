// Serializes a cluster as JSON lines. The first line holds what every command needs. Anything large has a separate line,
// which is parsed on first use and otherwise written back verbatim: etcd's values, history and leases, the hosts' records of
// their Pods, and the cache of recent Events. Host files and the PKI have lines too, which are reused until they are
// replaced. An old version of an etcd value is stored as its difference from the next version.
import type { ClusterState } from '#cluster/index.ts';
import { deferLeases, findDeferredLeases, findNextExpiry } from '#kubernetes/etcd/index.ts';
import { defineDeferred, findDeferredSource, withChanges } from '#lib/deferred.ts';
import { parseJson, stringifyJson } from '#lib/go/int64.ts';
import { mapValues } from '#lib/json.ts';
import { deferPod, findDeferredPod, type PodPrograms, summarizePod } from '#linux/host/index.ts';
import { decodeDelta, encodeDelta } from './jsonDelta.ts';

type EtcdState = ClusterState['etcd'];
type Data = NonNullable<ClusterState['data']>;
type KeyValue = EtcdState['keys'][string];
type StoredEvent = EtcdState['events'][number];
type Machine = ClusterState['base'];

type LineNumber = number;
/** An etcd key's metadata, with a line number in place of its value. */
type PackedKey = [
  value: LineNumber,
  key: string,
  createRevision: number,
  modRevision: number,
  version: number,
  lease?: number,
];
/** A key that was already packed is referenced by its line number. */
type KeyReference = PackedKey | LineNumber;
/** If `isDelta` is set, the line of `prev` holds its difference from the value of `kv`. */
type PackedEvent = [type: StoredEvent['type'], revision: number, kv: KeyReference, prev?: KeyReference, isDelta?: 1];
/** Formats before 5 store each of these values in place of its line number. */
type Part<Value> = LineNumber | Value;
type PackedPod = Machine['pods'][string] | [record: LineNumber, programs: PodPrograms];
type PackedMachine = Omit<Machine, 'files' | 'pods'> & {
  files: Record<string, LineNumber>;
  pods: Record<string, PackedPod>;
};

interface PackedEtcd {
  etcd: Omit<EtcdState, 'keys' | 'events' | 'leases'> & { leases: Part<EtcdState['leases']> };
  /** When the first lease expires. */
  nextExpiry?: number | undefined;
  keys: Part<KeyReference[]>;
  events: Part<PackedEvent[]>;
}

/** The first lines of a loaded cluster: etcd's values, the list of its keys, and last its history. */
interface EtcdLines {
  lines: readonly string[];
  keysLine: LineNumber;
  keys: readonly KeyValue[];
}

interface Skeleton extends PackedEtcd {
  state: Omit<ClusterState, 'etcd' | 'pki' | 'hosts' | 'base' | 'data' | 'recorded'> & {
    recorded: Part<ClusterState['recorded']>;
  };
  /** Older versions store these fields inline in `state`. */
  pki?: LineNumber;
  hosts?: PackedMachine[];
  base?: PackedMachine;
  /** `closed` is the data that no etcd member has open, such as snapshots. */
  data?: Omit<Data, 'closed'> & { closed: Record<string, PackedEtcd> };
}

/** Visits the newest event first, because an older value depends on the next one. */
const mapFromLast = <From, To>(items: readonly From[], to: (item: From) => To): To[] =>
  items.toReversed().map(to).reverse();

const packKey = ({ key, createRevision, modRevision, version, lease }: KeyValue, line: LineNumber): PackedKey =>
  lease === undefined
    ? [line, key, createRevision, modRevision, version]
    : [line, key, createRevision, modRevision, version, lease];

const escapeUnicode = (letter: string): string => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Escapes non-ASCII characters. A single one would double V8's memory and time for the whole file. */
const toAsciiJson = (json: string): string =>
  Buffer.byteLength(json) === json.length ? json : json.replace(/[^\0-\x7f]/g, escapeUnicode);

/** An etcd entry from a save file, whose value is parsed on first use. */
class SavedKeyValue implements KeyValue {
  declare key: string;
  declare value: unknown;
  declare createRevision: number;
  declare modRevision: number;
  declare version: number;
  declare lease?: number;
  readonly #line: string;
  /** If set, the line holds the difference from the value of this entry. */
  readonly #base: KeyValue | undefined;
  #value: unknown;

  /** An own property, so that copies include it. All entries share the getter, which keeps them cheap to create. */
  static readonly #valueProperty = {
    enumerable: true,
    configurable: true,
    get(this: SavedKeyValue): unknown {
      this.#value ??= this.#base ? decodeDelta(parseJson(this.#line), this.#base.value) : parseJson(this.#line);
      return this.#value;
    },
  };

  constructor(packed: PackedKey, line: string, base: KeyValue | undefined) {
    this.#line = line;
    this.#base = base;
    this.key = packed[1];
    Object.defineProperty(this, 'value', SavedKeyValue.#valueProperty);
    this.createRevision = packed[2];
    this.modRevision = packed[3];
    this.version = packed[4];
    if (packed[5] !== undefined) this.lease = packed[5];
  }

  /** Returns the line that an entry was loaded from, if it was stored against the same base. */
  static lineOf(kv: KeyValue, base?: KeyValue): string | undefined {
    return #line in kv && kv.#base === base ? kv.#line : undefined;
  }
}

/** The serialized line of each value, keyed by the object that owns it. */
const cachedLines = new WeakMap<object, string>();

/** Likewise for etcd values that are stored as a difference from `base`. */
const cachedDeltas = new WeakMap<KeyValue, { base: KeyValue; line: string }>();

/** One in this many versions of a key is stored whole, which limits the differences to apply to read an old one. */
const wholeVersionInterval = 50;

function deltaLineOf(kv: KeyValue, base: KeyValue): string {
  const saved = SavedKeyValue.lineOf(kv, base);
  if (saved !== undefined) return saved;
  const known = cachedDeltas.get(kv);
  if (known?.base === base) return known.line;
  const line = toAsciiJson(stringifyJson(encodeDelta(kv.value, base.value)));
  cachedDeltas.set(kv, { base, line });
  return line;
}

class Packer {
  lines: string[] = [];
  private readonly numbers = new Map<object, LineNumber>();

  /** Emits each line once, so a key and its latest event share one. A value with a cached line is not read. */
  private line(owner: object, value: () => unknown): LineNumber {
    const known = this.numbers.get(owner);
    if (known !== undefined) return known;
    const line = cachedLines.getOrInsertComputed(owner, () => toAsciiJson(stringifyJson(value())));
    return this.add(owner, line);
  }

  private add(owner: object, line: string): LineNumber {
    const number = this.lines.push(line);
    this.numbers.set(owner, number);
    return number;
  }

  private key(kv: KeyValue): KeyReference {
    const known = this.numbers.get(kv);
    if (known !== undefined) return known;
    const saved = SavedKeyValue.lineOf(kv);
    return packKey(kv, saved === undefined ? this.line(kv, () => kv.value) : this.add(kv, saved));
  }

  private event({ type, revision, kv, prev }: StoredEvent): PackedEvent {
    const current = this.key(kv);
    if (!prev) return [type, revision, current];
    if (type === 'DELETE' || this.numbers.has(prev) || prev.version % wholeVersionInterval === 0)
      return [type, revision, current, this.key(prev)];
    return [type, revision, current, packKey(prev, this.add(prev, deltaLineOf(prev, kv))), 1];
  }

  private json(value: unknown): LineNumber {
    return this.lines.push(toAsciiJson(JSON.stringify(value)));
  }

  private eventCache(cluster: ClusterState): LineNumber {
    const saved = findDeferredSource(cluster, 'recorded');
    return typeof saved === 'string' ? this.lines.push(saved) : this.json(cluster.recorded);
  }

  private pod(pods: Machine['pods'], uid: string): PackedPod {
    const saved = findDeferredPod(pods, uid);
    if (saved) return [this.lines.push(saved.line), saved.programs];
    const pod = pods[uid] as Machine['pods'][string];
    const programs = summarizePod(pod);
    return programs ? [this.json(pod), programs] : pod;
  }

  private machine({ files, ...machine }: Machine): PackedMachine {
    return {
      ...machine,
      pods: Object.fromEntries(Object.keys(machine.pods).map((uid) => [uid, this.pod(machine.pods, uid)])),
      files: mapValues(files, (file) => this.line(file, () => file)),
    };
  }

  private entries({ keys, events }: EtcdState): Pick<PackedEtcd, 'keys' | 'events'> {
    const packedKeys = this.json(Object.values(keys).map((kv) => this.key(kv)));
    return { keys: packedKeys, events: this.json(mapFromLast(events, (event) => this.event(event))) };
  }

  /** If nothing has used the history or replaced a key, the loaded lines still describe both. */
  private reuseEntries(etcd: EtcdState): Pick<PackedEtcd, 'keys' | 'events'> | undefined {
    const saved = findDeferredSource(etcd, 'events') as EtcdLines | undefined;
    const keys = saved && Object.values(etcd.keys);
    if (!saved || keys?.length !== saved.keys.length || keys.some((kv, i) => kv !== saved.keys[i])) return undefined;
    this.lines = saved.lines.slice();
    return { keys: saved.keysLine, events: this.lines.length };
  }

  private etcd(etcd: EtcdState, entries = this.entries(etcd)): PackedEtcd {
    const saved = findDeferredLeases(etcd);
    const leases = saved ? this.lines.push(saved.line) : this.json(etcd.leases);
    const rest = withChanges(etcd, { keys: undefined, events: undefined, leases });
    return { etcd: rest, nextExpiry: findNextExpiry(etcd), ...entries };
  }

  skeleton(cluster: ClusterState): Skeleton {
    const { etcd, pki, hosts, base, data } = cluster;
    // The live etcd comes first, so that its line numbers depend on nothing else. Other databases refer to its keys.
    const live = this.etcd(etcd, Object.keys(data?.closed ?? {}).length === 0 ? this.reuseEntries(etcd) : undefined);
    const elsewhere = { etcd: undefined, pki: undefined, hosts: undefined, base: undefined, data: undefined };
    return {
      state: withChanges(cluster, { ...elsewhere, recorded: this.eventCache(cluster) }),
      pki: this.line(pki, () => pki),
      hosts: hosts.map((host) => this.machine(host)),
      base: this.machine(base),
      ...live,
      ...(data && { data: { ...data, closed: mapValues(data.closed, (each) => this.etcd(each)) } }),
    };
  }
}

export function packCluster(state: ClusterState): string[] {
  const packer = new Packer();
  const skeleton = packer.skeleton(state);
  return [toAsciiJson(JSON.stringify(skeleton))].concat(packer.lines);
}

class Unpacker {
  private readonly keys = new Map<LineNumber, KeyValue>();
  private readonly values = new Map<LineNumber, object>();

  constructor(private readonly lines: readonly string[]) {}

  /** Parses a line eagerly. The result is cached because hosts may share a file. */
  private whole<Value extends object>(number: LineNumber): Value {
    const known = this.values.get(number);
    if (known) return known as Value;
    const line = this.lines[number] as string;
    const value = JSON.parse(line) as Value;
    cachedLines.set(value, line);
    this.values.set(number, value);
    return value;
  }

  private key(packed: KeyReference, base?: KeyValue): KeyValue {
    if (typeof packed === 'number') return this.keys.get(packed) as KeyValue;
    const number = packed[0];
    return this.keys.getOrInsertComputed(number, () => new SavedKeyValue(packed, this.lines[number] as string, base));
  }

  private parse<Value extends object>(part: Part<Value>): Value {
    return typeof part === 'number' ? (JSON.parse(this.lines[part] as string) as Value) : part;
  }

  private machine({ files, ...machine }: PackedMachine): Machine {
    const pods: Machine['pods'] = {};
    for (const [uid, pod] of Object.entries(machine.pods))
      if (Array.isArray(pod)) deferPod(pods, uid, { line: this.lines[pod[0]] as string, programs: pod[1] });
      else pods[uid] = pod;
    return { ...machine, pods, files: mapValues(files, (number) => this.whole(number)) };
  }

  private event({ 0: type, 1: revision, 2: current, 3: prev, 4: isDelta }: PackedEvent): StoredEvent {
    const kv = this.key(current);
    return prev === undefined ? { type, revision, kv } : { type, revision, kv, prev: this.key(prev, isDelta && kv) };
  }

  private etcd({ etcd, nextExpiry, keys, events }: PackedEtcd, defersHistory = false): EtcdState {
    const byKey: EtcdState['keys'] = {};
    this.parse(keys).forEach((packed) => {
      const kv = this.key(packed);
      byKey[kv.key] = kv;
    });
    const state = { ...etcd, keys: byKey } as EtcdState;
    if (typeof etcd.leases === 'number') deferLeases(state, { line: this.lines[etcd.leases] as string, nextExpiry });
    const loadHistory = (): StoredEvent[] => mapFromLast(this.parse(events), (event) => this.event(event));
    if (defersHistory && typeof keys === 'number' && typeof events === 'number') {
      const source: EtcdLines = { lines: this.lines.slice(1, events + 1), keysLine: keys, keys: Object.values(byKey) };
      defineDeferred(state, 'events', source, loadHistory);
    } else state.events = loadHistory();
    return state;
  }

  state({ state, pki, hosts, base, data, ...packed }: Skeleton): ClusterState {
    // Unpack the live etcd first, because the other databases refer to its keys and its history by line number.
    const etcd = this.etcd(packed, Object.keys(data?.closed ?? {}).length === 0);
    const cluster = {
      ...state,
      ...(data && { data: { ...data, closed: mapValues(data.closed, (each) => this.etcd(each)) } }),
      ...(pki === undefined ? {} : { pki: this.whole(pki) }),
      ...(hosts && { hosts: hosts.map((host) => this.machine(host)) }),
      ...(base && { base: this.machine(base) }),
      etcd,
    };
    const eventCache = typeof state.recorded === 'number' ? this.lines[state.recorded] : undefined;
    if (eventCache) defineDeferred(cluster, 'recorded', eventCache, () => JSON.parse(eventCache));
    return cluster as ClusterState;
  }
}

export const unpackCluster = (lines: readonly string[]): ClusterState =>
  new Unpacker(lines).state(JSON.parse(lines[0] as string) as Skeleton);
