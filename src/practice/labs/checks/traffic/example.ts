// Finds an example in a set of connections, and describes it in words.
import { type Formula, unlisted, type VariableValue } from '../sets/formula.ts';
import { findSetMember, type SetMember } from '../sets/solver.ts';
import { type ConnectionEnd, formatAddress, type NamespaceLabels } from './connections.ts';

/** 192.0.2.1, which is reserved for documentation. */
const exampleAddress = 0xc0000201n;

/** Prefers Pods in existing namespaces with as few labels as possible, because the user can try those. */
export const findConnection = (connections: Formula, namespaces: NamespaceLabels): SetMember | undefined =>
  findSetMember(connections, (variable): VariableValue[] => {
    if (variable === 'port') return [80n];
    if (variable === 'protocol') return ['TCP', 'UDP'];
    if (variable.includes(':')) return [null];
    if (variable.endsWith('.address')) return [exampleAddress];
    return variable.endsWith('.namespace') ? ['default', ...namespaces.keys(), null] : [null];
  });

const describeLabels = (connection: SetMember, prefix: string): string =>
  [...connection]
    .filter(([variable, value]) => variable.startsWith(prefix) && value !== null)
    .map(([variable, value]) => `${variable.slice(prefix.length)}=${value === unlisted ? '<other>' : String(value)}`)
    .sort()
    .join(',');

function describeEnd(connection: SetMember, end: ConnectionEnd, namespaces: NamespaceLabels, hasBlocks: boolean) {
  const namespace = connection.get(`${end}.namespace`);
  const value = connection.get(`${end}.address`);
  const address = typeof value === 'bigint' ? formatAddress(value) : '';
  if (namespace === null) return `the address ${address}`;

  const labels = describeLabels(connection, `${end}.label:`);
  const pods = `${labels ? `Pods labeled ${labels}` : 'unlabeled Pods'}${hasBlocks ? ` (at ${address})` : ''}`;
  if (typeof namespace === 'string' && namespaces.has(namespace)) return `${pods} in namespace ${namespace}`;

  const name = typeof namespace === 'string' ? ` ${namespace}` : '';
  const namespaceLabels = describeLabels(connection, `${end}.namespaceLabel:`);
  return `${pods} in a new namespace${name}${namespaceLabels && ` labeled ${namespaceLabels}`}`;
}

/**
 * Returns a sentence such as `Pods labeled a=b in namespace mill VERB to the address 10.0.0.1, on TCP port 80`.
 * `showsAddress` tells whether the address of the Pod at one end matters.
 */
export function describeConnection(
  connection: SetMember,
  verb: string,
  namespaces: NamespaceLabels,
  showsAddress: (end: ConnectionEnd) => boolean,
): string {
  const [from, to] = (['from', 'to'] as const).map((end) =>
    describeEnd(connection, end, namespaces, showsAddress(end)),
  );
  const name = connection.get('portName');
  const port = `${String(connection.get('protocol'))} port ${String(connection.get('port'))}`;
  return `${from} ${verb} to ${to}, on ${port}${typeof name === 'string' ? ` if it is named ${name}` : ''}`;
}
