// Builds the sentences, steps and locations of a chain.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { quoteWord } from '#lib/formats/stringFormat.ts';
import { escapeRegExp } from '#lib/strings.ts';
import type { Demonstration, Location, Sentence, Step } from './types.ts';

export const sentence = (key: string, params: Sentence['params'] = {}): Sentence => ({ key, params });

/** A command that runs on `host`. A string as `evidence` must occur literally in the output. */
export const demonstrate = (command: string, evidence: RegExp | string, host = 'base'): Demonstration => ({
  host,
  command,
  evidence: typeof evidence === 'string' ? new RegExp(escapeRegExp(evidence)) : evidence,
});

export const step = (text: Sentence, command: string, evidence: RegExp | string, host = 'base'): Step => ({
  text,
  ...demonstrate(command, evidence, host),
});

/** Marks a command whose output reports the failure, as a log, an Event or a failed request does. */
export const printingError = <Shown extends Demonstration>(shown: Shown): Shown => ({ ...shown, printsError: true });

/** Returns one step that uses the first of these commands that shows its evidence, or no step if there are none. */
export const stepWithAlternatives = (text: Sentence, [first, ...alternatives]: readonly Demonstration[]): Step[] =>
  first ? [{ text, ...first, alternatives }] : [];

const shortNames: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'pvc',
  PersistentVolume: 'pv',
  HorizontalPodAutoscaler: 'hpa',
};

/** The name of a kind on kubectl's command line. */
export const resourceArgument = (kind: string): string => shortNames[kind] ?? kind.toLowerCase();

/** ` -n NAMESPACE`, or nothing for a cluster-scoped object. The user's context may have any default namespace. */
export const namespaceFlag = (namespace: string | undefined): string => (namespace ? ` -n ${namespace}` : '');

/** Returns a command such as `kubectl describe pod web -n shop`. */
export const kubectlCommand = (verb: string, { kind, metadata }: KubeObject, flags = ''): string =>
  `kubectl ${verb} ${resourceArgument(kind)} ${quoteWord(metadata.name)}${namespaceFlag(metadata.namespace)}${flags && ` ${flags}`}`;

export const locate = ({ kind, metadata: { name, namespace } }: KubeObject, field?: string): Location => ({
  kind,
  name,
  namespace,
  field,
});

export const logsCommand = ({ metadata }: KubeObject, lines: number): string =>
  `kubectl logs ${metadata.name}${namespaceFlag(metadata.namespace)} --tail=${lines}`;

export const execCommand = ({ metadata }: KubeObject, command: string, container?: string): string =>
  `kubectl exec ${metadata.name}${namespaceFlag(metadata.namespace)}${container ? ` -c ${container}` : ''} -- ${command}`;
