// Corrects a confusion of NAME, TYPE NAME and TYPE/NAME. Most kubectl commands take the last two, but some differ.

import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { parseRequestInfo } from '#kubernetes/apiserver/route.ts';
import { getOwn } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import { listPositionals, type Proposal, propose, type TypedCommand } from './proposals.ts';

/** How a command takes its object. */
interface NameSyntax {
  /** The forms that it accepts. The first one is proposed. */
  forms: readonly ('NAME' | 'TYPE NAME' | 'TYPE/NAME')[];
  /** The resources that the object can belong to. A name without a type belongs to the first. */
  resources: readonly string[];
  /** Set if the object is the value of this flag. */
  flag?: string;
  /** The number of arguments before the object. */
  skipped?: number;
}

const workloads = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'];
const commonResources = [
  ...['pods', ...workloads, 'cronjobs.batch', 'services', 'ingresses.networking.k8s.io', 'configmaps', 'secrets'],
  ...['persistentvolumeclaims', 'persistentvolumes', 'namespaces', 'nodes'],
];

const onlyName = (resource: string): NameSyntax => ({ forms: ['NAME'], resources: [resource] });
const impliedType = (resource: string): NameSyntax => ({ forms: ['NAME', 'TYPE/NAME'], resources: [resource] });
const podOr = (...others: string[]): NameSyntax => ({ forms: ['TYPE/NAME', 'NAME'], resources: ['pods', ...others] });

const usualSyntax: NameSyntax = { forms: ['TYPE NAME', 'TYPE/NAME'], resources: commonResources };

const syntaxByVerb: Readonly<Record<string, NameSyntax>> = {
  cordon: impliedType('nodes'),
  uncordon: impliedType('nodes'),
  drain: impliedType('nodes'),
  'certificate approve': impliedType('certificatesigningrequests.certificates.k8s.io'),
  'certificate deny': impliedType('certificatesigningrequests.certificates.k8s.io'),
  top: { forms: ['TYPE NAME'], resources: ['nodes', 'pods'] },
  'top node': onlyName('nodes'),
  'top pod': onlyName('pods'),
  'create token': onlyName('serviceaccounts'),
  run: onlyName('pods'),
  cp: onlyName('pods'),
  logs: podOr(...workloads, 'services'),
  exec: podOr(...workloads, 'services'),
  'port-forward': podOr('services', ...workloads),
  attach: { forms: ['TYPE/NAME', 'TYPE NAME', 'NAME'], resources: ['pods', ...workloads] },
  debug: podOr('nodes'),
  taint: { forms: ['TYPE NAME'], resources: ['nodes'] },
  explain: { forms: ['TYPE NAME'], resources: [] },
  'auth can-i': { forms: ['TYPE/NAME'], resources: [], skipped: 1 },
  events: { forms: ['TYPE/NAME'], resources: commonResources, flag: '--for' },
  'create job': { forms: ['TYPE/NAME'], resources: ['cronjobs.batch'], flag: '--from' },
};

/** Matches the whole line of an error that a wrong form causes, so that a correction is known to have removed it. */
export const nameFormError =
  /^.*(?:not found|unknown command|not find the requested|resource type|resource\/name|exactly one NAME|two arguments|not supported anymore|name: Invalid value).*$/m;

/** The place of the object among the arguments. */
interface Target {
  index: number;
  /** The flag with its `=`, if the word is joined to it. */
  prefix: string;
  word: string;
  /** The index of the positional argument that follows. */
  next: number | undefined;
}

function findTarget(command: TypedCommand, { flag, skipped = 0 }: NameSyntax): Target | undefined {
  const { args, verb } = command;
  const operands = listPositionals(command).slice(verb.split(' ').length + skipped);
  const joined = args.findIndex((arg) => arg.startsWith(`${flag}=`));
  const prefix = joined < 0 ? '' : `${flag}=`;
  const valueIndex = prefix ? joined : args.indexOf(flag ?? '') + 1;
  const index = flag ? valueIndex : operands[0];
  const word = index ? args[index]?.slice(prefix.length) : undefined;

  return index && word ? { index, prefix, word, next: operands.find((each) => each > index) } : undefined;
}

function findResource(word: string, { context }: TypedCommand): string | undefined {
  const definition = context.cluster.server
    .resources()
    .find(({ resource, singular, shortNames }) => [resource, singular, ...shortNames].includes(word.toLowerCase()));
  return definition && formatGroupResource(definition);
}

/** Returns the types of the objects with this name. If a request has failed, only its namespace counts. */
function listTypesOfName(name: string, resources: readonly string[], { context, trace }: TypedCommand): string[] {
  const failed = trace.requests.findLast(({ response }) => response.body?.reason === 'NotFound');
  const namespace = failed && parseRequestInfo(failed.request).namespace;
  const types = resources
    .flatMap((resource) => context.client.list(resource))
    .filter(({ metadata }) => metadata.name === name && (!namespace || (metadata.namespace ?? namespace) === namespace))
    .map(({ kind }) => kind.toLowerCase());
  return [...new Set(types)];
}

function addType(command: TypedCommand, { forms, resources }: NameSyntax, { index, prefix, word }: Target): Proposal[] {
  const types = listTypesOfName(word, resources, command);
  const takesPod = forms.includes('NAME');
  if (forms[0] === 'NAME' || (takesPod && types.includes('pod'))) return [];

  const proposals = types.map((type) => {
    if (forms[0] === 'TYPE NAME') return propose(command.args.toSpliced(index, 0, type), 'noType', { word });
    const args = command.args.toSpliced(index, 1, `${prefix}${type}/${word}`);
    return propose(args, takesPod ? 'notPod' : 'noType', { word, type });
  });
  if (takesPod || proposals.length === 1) return proposals.slice(0, 1);

  // A Deployment and its Service often share a name, and a guess could delete the wrong one.
  const working = proposals.filter(({ args }) => command.succeedsWith(args));
  return working.length === 1 ? working : [];
}

function correctSeparateType(command: TypedCommand, syntax: NameSyntax, target: Target, next: number): Proposal[] {
  const { args, verb } = command;
  const { forms, resources } = syntax;
  const { index, prefix, word } = target;
  const name = args[next] ?? '';
  const resource = findResource(word, command);
  if (name.includes('/') && findResource(textBefore(name, '/'), command) === resource)
    return [propose(args.toSpliced(index, 1), 'twoTypes', { word })];

  if (forms.includes('TYPE NAME')) return [];
  if (forms.includes('NAME') && !resources.includes(resource ?? '')) return [];
  if (forms[0] === 'NAME') return [propose(args.toSpliced(index, 1), 'bareName', { word })];

  const separator = verb === 'exec' && !args.includes('--') && next < args.length - 1 ? ['--'] : [];
  const joined = args.toSpliced(next, 1, ...separator).with(index, `${prefix}${word}/${name}`);
  return [propose(joined, forms.includes('NAME') ? 'slash' : 'joinType', { word })];
}

/** The subcommands of `create` are named after the type that they create. */
function findSyntax(command: TypedCommand): NameSyntax {
  const [first, type = ''] = command.verb.split(' ');
  const created = first === 'create' ? findResource(type, command) : undefined;
  return getOwn(syntaxByVerb, command.verb) ?? (created ? onlyName(created) : usualSyntax);
}

export function proposeNameForm(command: TypedCommand): Proposal[] {
  const syntax = findSyntax(command);
  const target = findTarget(command, syntax);
  if (!target) return [];

  const { index, word, next } = target;
  const [type = '', ...path] = word.split('/');
  const resource = findResource(type, command);
  if (path.length === 0 && !resource) return addType(command, syntax, target);
  if (path.length === 0) return next === undefined ? [] : correctSeparateType(command, syntax, target, next);

  if (syntax.forms.includes('TYPE/NAME') || !syntax.resources.includes(resource ?? '')) return [];
  const name = path.join('/');
  return syntax.forms.includes('NAME')
    ? [propose(command.args.toSpliced(index, 1, name), 'onlyName', { word: `${type}/` })]
    : [propose(command.args.toSpliced(index, 1, type, name), 'splitType')];
}
