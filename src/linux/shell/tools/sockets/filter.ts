// The filter of ss: state clauses, followed by an expression such as `( sport = :80 or dst 10.0.0.0/8 )`.
import { inNetwork } from '#lib/formats/ip.ts';
import { getOwn } from '#lib/json.ts';
import { normalizeSocketAddress, parseServicePort, type SocketEntry } from './entries.ts';

type SocketTest = (socket: SocketEntry) => boolean;

export interface SocketFilter {
  /** Undefined without a state clause. */
  states: ReadonlySet<string> | undefined;
  matches: SocketTest;
}

const synchronized = [
  'established',
  'syn-recv',
  'fin-wait-1',
  'fin-wait-2',
  'time-wait',
  'close-wait',
  'last-ack',
  'closing',
];
const allStates = [...synchronized, 'syn-sent', 'listening', 'closed'];
const stateGroups: Readonly<Record<string, readonly string[]>> = {
  all: allStates,
  big: allStates.filter((state) => state !== 'syn-recv' && state !== 'time-wait'),
  bucket: ['syn-recv', 'time-wait'],
  connected: [...synchronized, 'syn-sent'],
  estab: ['established'],
  listen: ['listening'],
  synchronized,
  unconnected: ['closed'],
};

export const stateOf = ({ peer, protocol }: SocketEntry): string =>
  peer ? 'established' : protocol === 'tcp' ? 'listening' : 'closed';

/** Each relation with the signs of the difference that satisfy it. */
const relations: readonly (readonly [names: RegExp, signs: readonly number[]])[] = [
  [/^(==?|eq)$/, [0]],
  [/^(!=|neq?)$/, [-1, 1]],
  [/^(<|lt)$/, [-1]],
  [/^(<=|leq?)$/, [-1, 0]],
  [/^(>|gt)$/, [1]],
  [/^(>=|geq?)$/, [0, 1]],
];

class FilterSyntaxError extends Error {}

function parseComparison(tokens: string[]): SocketTest {
  const side = tokens.shift() ?? '';
  const signs = relations.find(([names]) => names.test(tokens[0] ?? ''))?.[1];
  if (signs) tokens.shift();

  const operand = tokens.shift();
  if (!/^(sport|dport|src|dst)$/.test(side) || operand === undefined) throw new FilterSyntaxError();

  const isPort = side.endsWith('port');
  const [, host = '', port] = /^(.*?)(?::([^:\]]+))?$/.exec(isPort ? operand.replace(/^\*?:?/, ':') : operand) ?? [];
  return (socket) => {
    const end = side.startsWith('s') ? socket : (socket.peer ?? { address: '*', port: 0 });
    const difference = port === undefined || port === '*' ? 0 : Math.sign(end.port - parseServicePort(port));
    const address = normalizeSocketAddress(end.address);
    const isOnHost = ['', '*', address].includes(host) || (host.includes('/') && inNetwork(address, host));
    return (signs ?? [0]).includes(isOnHost ? difference : 1);
  };
}

function parseOperand(tokens: string[]): SocketTest {
  if (tokens[0] === 'not' || tokens[0] === '!') {
    tokens.shift();
    const test = parseOperand(tokens);
    return (socket) => !test(socket);
  }
  if (tokens[0] !== '(') return parseComparison(tokens);
  tokens.shift();
  const test = parseExpression(tokens);
  if (tokens.shift() !== ')') throw new FilterSyntaxError();
  return test;
}

/** `and` binds more tightly than `or`, and is implied between two operands. */
function parseExpression(tokens: string[]): SocketTest {
  const alternatives = [[parseOperand(tokens)]];
  while (tokens.length > 0 && tokens[0] !== ')') {
    const operator = /^(or|\|\|?|and|&&?)$/.test(tokens[0] ?? '') ? tokens.shift() : 'and';
    if (/^[o|]/.test(operator ?? '')) alternatives.push([]);
    alternatives.at(-1)?.push(parseOperand(tokens));
  }
  return (socket) => alternatives.some((tests) => tests.every((test) => test(socket)));
}

function parseStates(tokens: string[]): Set<string> | undefined {
  let states: Set<string> | undefined;
  while (/^(state|excl(ude)?)$/.test(tokens[0] ?? '')) {
    const [keyword, name = ''] = tokens.splice(0, 2).map((token) => token.toLowerCase());
    if (!getOwn(stateGroups, name) && !allStates.includes(name)) throw new FilterSyntaxError();
    states ??= new Set(keyword === 'state' ? [] : allStates);
    for (const state of getOwn(stateGroups, name) ?? [name]) states[keyword === 'state' ? 'add' : 'delete'](state);
  }
  return states;
}

/** Returns undefined for a syntax error. */
export function parseSocketFilter(words: readonly string[]): SocketFilter | undefined {
  const tokens: string[] = words.join(' ').match(/[()]|[!<>=]=?|[^\s()!<>=]+/g) ?? [];
  try {
    const states = parseStates(tokens);
    const matches = tokens.length > 0 ? parseExpression(tokens) : () => true;
    return tokens.length > 0 ? undefined : { states, matches };
  } catch (error) {
    if (error instanceof FilterSyntaxError) return undefined;
    throw error;
  }
}
