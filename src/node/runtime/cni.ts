// The CNI configuration that containerd has loaded. It reads the directory at startup and again when a file is written
// or removed, but does not notice a file that is only moved there.
import { ConfigFileError, tryLoad, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { unmarshalJson } from '#kubernetes/componentconfig/json.ts';
import { tryOr } from '#lib/errors.ts';
import type { Instant } from '#lib/sim/index.ts';
import {
  appendJournalEntry,
  type HostState,
  listDirectory,
  logUnitNotices,
  mainPid,
  readFile,
} from '#linux/host/index.ts';
import { listCniNotices } from './cniNotices.ts';

export const cniConfigDirectory = '/etc/cni/net.d';

export const listCniConfigFiles = (host: HostState): string[] =>
  (listDirectory(host, cniConfigDirectory) ?? [])
    .filter((name) => /\.(conf|conflist|json)$/.test(name))
    .map((name) => `${cniConfigDirectory}/${name}`);

const structs = {
  NetConfList: { name: 'string', cniVersion: 'string', plugins: '[]types.NetConf' },
  NetConf: { name: 'string', cniVersion: 'string', type: 'string', ipam: 'types.IPAM' },
  IPAM: { type: 'string' },
};

function checkPluginList(text: string): void {
  const { name, plugins } = unmarshalJson(text, 'types.NetConfList', structs);
  if (name === undefined) throw new ConfigFileError('no name');
  if (plugins === undefined) throw new ConfigFileError("no 'plugins' key");
  if (plugins.length === 0) throw new ConfigFileError('no plugins in list');
  const untyped = plugins.findIndex(({ type }: { type?: string }) => !type);
  if (untyped >= 0)
    throw new ConfigFileError(`failed to parse plugin config ${untyped}: error parsing configuration: missing 'type'`);
}

function checkPlugin(text: string): void {
  if (!unmarshalJson(text, 'types.NetConf', structs).type) throw new ConfigFileError("missing 'type'");
}

/** Every sync of a Pod checks the configuration, and it rarely changes. */
const errorsByFile = new Map<string, string | undefined>();

function loadError(host: HostState, path: string): string | undefined {
  const text = readFile(host, path) ?? '';
  const key = `${path}\n${text}`;
  if (errorsByFile.has(key)) return errorsByFile.get(key);
  const { error } = tryLoad(() => {
    if (path.endsWith('.conflist'))
      wrapError(`failed to load CNI config list file ${path}: error parsing configuration list`, () =>
        checkPluginList(text),
      );
    else wrapError(`failed to load CNI config file ${path}: error parsing configuration`, () => checkPlugin(text));
  });
  errorsByFile.set(key, error);
  return error;
}

function logLoadError(host: HostState, now: Instant, path: string, isStart: boolean): void {
  const error = loadError(host, path);
  const pid = mainPid(host, 'containerd');
  if (error === undefined || pid === undefined) return;
  const message = isStart
    ? 'failed to load cni during init, please check CRI plugin status before setting up network for pods'
    : `failed to reload cni configuration after receiving fs change event(WRITE         ${JSON.stringify(path)})`;
  const reason = `cni config load failed: ${error}: invalid cni config: failed to load cni config`;
  const text = `time="${new Date(now).toISOString().replace('Z', '000000Z')}" level=error msg=${JSON.stringify(message)} error=${JSON.stringify(reason)}`;
  appendJournalEntry(host, now, { unit: 'containerd', from: 'containerd', pid, text });
}

/**
 * The file whose plugins set up Pod networks. containerd loads only the first file by name, and has no network if that
 * file is invalid.
 */
export function getActiveCniConfigPath(host: HostState, now: Instant): string | undefined {
  const present = listCniConfigFiles(host);
  const known = host.cni;
  const isStart = !known || (host.units.containerd?.since ?? host.bootedAt) > known.at;
  if (
    isStart ||
    known.files.some((path) => !present.includes(path)) ||
    present.some((path) => (host.files[path]?.at ?? 0) > known.at)
  ) {
    host.cni = { at: now, files: present };
    const [path] = present;
    if (path) logLoadError(host, now, path, isStart);
    if (path && loadError(host, path) === undefined)
      logUnitNotices(host, 'containerd', now, listCniNotices(tryOr(() => JSON.parse(readFile(host, path) ?? ''), {})));
  }
  const first = host.cni?.files[0];
  return first !== undefined && loadError(host, first) === undefined ? first : undefined;
}
