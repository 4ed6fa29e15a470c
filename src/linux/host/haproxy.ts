// Reads a host's HAProxy configuration to determine where it forwards TCP connections, regardless of the application
// protocol.
import { readFile } from './files.ts';
import type { HostState } from './state.ts';
import { isActive } from './units.ts';

export const haproxyConfigPath = '/etc/haproxy/haproxy.cfg';

interface Line {
  words: readonly string[];
  /** The 1-based line number. */
  number: number;
}

interface Section {
  kind: string;
  name: string | undefined;
  lines: Line[];
}

/** Splits the configuration into sections: a header such as `frontend apiserver` and the lines below it. */
function parseSections(text: string): Section[] {
  const sections: Section[] = [];
  for (const [i, line] of text.split('\n').entries()) {
    const words = line
      .replace(/(^|\s)#.*/, '')
      .trim()
      .split(/\s+/);
    const [kind = '', name] = words;
    if (kind === '') continue;
    if (/^(global|defaults|frontend|backend|listen|resolvers)$/.test(kind)) sections.push({ kind, name, lines: [] });
    else sections.at(-1)?.lines.push({ words, number: i + 1 });
  }
  return sections;
}

const linesOf = ({ lines }: Section, word: string): Line[] => lines.filter(({ words }) => words[0] === word);

/** Maps each bound port to the addresses of its backend servers. */
export function parseHaproxyPorts(text: string): ReadonlyMap<number, readonly string[]> {
  const sections = parseSections(text);
  const servers = (section: Section): string[] => linesOf(section, 'server').flatMap(({ words }) => words[2] ?? []);
  const ports = new Map<number, string[]>();
  for (const section of sections) {
    const backend = linesOf(section, 'default_backend')[0]?.words[1];
    const backends = [
      section,
      ...sections.filter(({ kind, name }) => backend !== undefined && kind === 'backend' && name === backend),
    ].flatMap(servers);
    for (const { words } of linesOf(section, 'bind')) ports.set(Number((words[1] ?? '').replace(/^.*:/, '')), backends);
  }
  return ports;
}

export interface RequiredHaproxyServer {
  /** The line number of the `server` directive. */
  number: number;
  /** The section and server name, such as `web/a`. */
  name: string;
  host: string;
}

/** The servers whose host names HAProxy must resolve at startup: all except those with `init-addr none`. */
export function listRequiredServers(text: string): RequiredHaproxyServer[] {
  const mayLack = ({ words }: Line): boolean =>
    words[words.indexOf('init-addr') + 1]?.split(',').includes('none') === true;
  let isLenientByDefault = false;
  return parseSections(text).flatMap((section) => {
    const isLenient = linesOf(section, 'default-server').some(mayLack);
    if (section.kind === 'defaults') isLenientByDefault = isLenient;
    if (isLenientByDefault || isLenient) return [];
    return linesOf(section, 'server').flatMap((line) => {
      const [, name = '', address = ''] = line.words;
      return mayLack(line)
        ? []
        : [{ number: line.number, name: `${section.name}/${name}`, host: address.replace(/:\d*$/, '') }];
    });
  });
}

/** The backend addresses for a port; undefined if HAProxy is not listening on it. */
export function getHaproxyBackends(host: HostState, port: number): readonly string[] | undefined {
  if (host.awayUntil !== undefined || !isActive(host, 'haproxy')) return undefined;
  return parseHaproxyPorts(readFile(host, haproxyConfigPath) ?? '').get(port);
}
