// Describes what a kubectl command was asked to do, for the record of the user's work. It sends no request.
import { builtInResources, type ResourceDefinition } from '#kubernetes/apis/resources.ts';
import type { KubectlInvocation, ObjectTarget } from '#lib/effects.ts';
import type { KubectlEnvironment } from './environment.ts';
import type { ResolvedKubectlCommand } from './grammar/find.ts';
import { type ParsedKubectlArguments, parseValidFlags } from './grammar/parse.ts';
import { EffectiveConfig } from './kubeconfig/effective.ts';

/** The other commands that write have --dry-run. */
const writesWithoutDryRun =
  /^(edit|apply edit-last-applied|certificate \w+|rollout (restart|pause|resume)|config (set|unset|use|delete|rename)\b.*)$/;

/** The type of the names that follow a verb, unless they have the form TYPE/NAME. */
const impliedTypes: ReadonlyMap<string, string> = new Map([
  ...['run', 'logs', 'exec', 'attach', 'port-forward', 'debug'].map((verb) => [verb, 'pod'] as const),
  ...['cordon', 'uncordon', 'drain'].map((verb) => [verb, 'node'] as const),
  ['certificate', 'csr'],
]);

const takesTypeAndName =
  /^(get|describe|delete|edit|patch|label|annotate|taint|scale|autoscale|expose|set|rollout|wait)$/;

/** These verbs read the object of their arguments, and create another one. */
const createdKinds: Readonly<Record<string, string>> = { expose: 'Service', autoscale: 'HorizontalPodAutoscaler' };

function findResource(type: string): ResourceDefinition | undefined {
  const [name = ''] = type.toLowerCase().split('.');
  return builtInResources.find((each) => [each.resource, each.singular, ...each.shortNames].includes(name));
}

/** The kinds are as typed. */
function listArgumentTargets(command: string, { args, argsLenAtDash, flags }: ParsedKubectlArguments): ObjectTarget[] {
  const [verb = '', subcommand] = command.split(' ');
  // Labels, taints, images and variables follow the names.
  const words = (argsLenAtDash < 0 ? args : args.slice(0, argsLenAtDash)).filter(
    (word) => !/=|-$|:No|:Prefer/.test(word),
  );
  const implied = verb === 'create' && subcommand !== 'token' ? subcommand : impliedTypes.get(verb);
  if (implied === undefined && !takesTypeAndName.test(verb)) return [];

  const type = implied ?? (words[0]?.includes('/') ? undefined : words.shift());
  const names = implied === undefined || implied === 'node' ? words : words.slice(0, 1);
  const targets = names.map((word): ObjectTarget => {
    const [first = '', second] = word.split('/');
    return second === undefined ? { kind: type ?? '', name: first } : { kind: first, name: second };
  });
  const created = createdKinds[verb];
  if (created) return [{ kind: created, name: flags.string('name') || targets[0]?.name }];

  const listed: ObjectTarget[] = targets.length === 0 && type !== undefined ? [{ kind: type }] : targets;
  return listed.flatMap((target) => target.kind.split(',').map((kind) => ({ ...target, kind })));
}

function findContextNamespace({ flags }: ParsedKubectlArguments, environment: KubectlEnvironment): string | undefined {
  try {
    return new EffectiveConfig(flags, environment).namespace().namespace;
  } catch {
    // The command has reported the invalid kubeconfig.
    return undefined;
  }
}

/** `manifests` are the objects that the command has read from files. */
export function describeInvocation(
  found: ResolvedKubectlCommand,
  manifests: readonly ObjectTarget[],
  status: number,
  environment: KubectlEnvironment,
): KubectlInvocation {
  const verb = found.command.command;
  const parsed = parseValidFlags(found.args, found.flags);
  const { flags } = parsed;
  const isWrite = !parsed.help && (flags.has('dry-run') || writesWithoutDryRun.test(verb));
  const isDryRun =
    (flags.changed('dry-run') && !['none', 'false'].includes(flags.string('dry-run'))) ||
    (flags.has('local') && flags.bool('local'));
  const explicit = flags.changed('namespace') ? flags.string('namespace') : undefined;
  const namespace = explicit ?? (status !== 0 || isDryRun ? findContextNamespace(parsed, environment) : undefined);
  const targets = [...listArgumentTargets(verb, parsed), ...manifests].map((target): ObjectTarget => {
    const { kind = target.kind, namespaced = true } = findResource(target.kind) ?? {};
    return { kind, name: target.name || undefined, namespace: namespaced ? target.namespace || namespace : undefined };
  });
  const names = flags.typed().map((word) => word.slice(2, word.indexOf('=')));
  const options = [...new Set(names)].filter((name) => name !== 'namespace').sort();
  return { verb, isWrite, isDryRun, targets, options, status };
}
