// kubectl run: creates a Pod from flags and, with --expose, a Service for it.

import { isEnvVarName } from '#kubernetes/apimachinery/names.ts';
import { toError } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { atoi } from '#lib/go/strconv.ts';
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { buildResourcePath } from '../factory.ts';
import { getDryRunStrategy } from '../printers/index.ts';
import { typedPrinter } from '../typedObjects.ts';
import { withChangeCause } from './changeCause.ts';
import { withLastApplied } from './lastApplied.ts';
import { applyOverridesFlag } from './overrides.ts';
import { runAttached } from './runAttached.ts';
import { writeQuery } from './write.ts';

/** Matches the image references that Go's parser (distribution/reference) accepts. */
const imageReferencePattern =
  /^(?:[a-zA-Z0-9.-]+(?::\d+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*(?::[\w][\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$/;

export const isValidImageReference = (text: string): boolean => imageReferencePattern.test(text);

interface RunOptions {
  name: string;
  image: string;
  restart: string;
  attached: boolean;
}

const dryRunConflict =
  "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)";
const restartPolicies = ['Always', 'OnFailure', 'Never'];
const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const isAttached = ({ flags }: KubectlCall): boolean =>
  flags.bool('attach') || (flags.bool('stdin') && !flags.changed('attach'));

function checkPolicy(subject: string, value: string, valid: readonly string[]): void {
  if (value !== '' && !valid.includes(value))
    throw new CommandError(`invalid ${subject} policy: ${value}, valid values are: ${valid.join(', ')}`);
}

/** Parses all flag values before it checks how they are combined, like RunOptions.Complete and Validate. */
function parseRunOptions(call: KubectlCall): RunOptions {
  const { flags } = call;
  parseAnnotations(flags.list('annotations'));
  if (flags.string('labels')) parseLabels(flags.string('labels'), 'unexpected empty label key');
  parseEnv(flags.list('env'));
  checkPolicy('restart', flags.string('restart'), restartPolicies);
  checkPolicy('image pull', flags.string('image-pull-policy'), pullPolicies);
  if (flags.duration('pod-running-timeout') <= 0)
    throw new CommandError('--pod-running-timeout must be higher than zero');

  const dryRun = getDryRunStrategy(call);
  const name = call.args[0];
  const image = flags.string('image');
  const port = flags.string('port');
  const attached = isAttached(call);
  if (name === undefined || call.argsLenAtDash === 0) throw new CommandError('NAME is required for run');

  const problems: [boolean, string][] = [
    [image === '', '--image is required'],
    [!isValidImageReference(image), `invalid image name ${goQuote(image)}: invalid reference format`],
    [flags.bool('tty') && !flags.bool('stdin'), '-i/--stdin is required for containers with -t/--tty=true'],
    [flags.bool('expose') && port === '', '--port must be set when exposing a service'],
    [!/^([+-]?\d+)?$/.test(port), '--port must be a number'],
    [flags.bool('rm') && !attached, '--rm should only be used for attached containers'],
    [attached && dryRun !== 'none', dryRunConflict],
  ];
  const problem = problems.find(([applies]) => applies);
  if (problem) throw new CommandError(problem[1]);

  return { name, image, restart: flags.string('restart') || (flags.bool('stdin') ? 'OnFailure' : 'Always'), attached };
}

/** Validates as the releases do in which a generator builds the Pod, and then reports most invalid values itself. */
function parseGeneratorOptions(call: KubectlCall): RunOptions {
  const { flags } = call;
  const name = call.args[0];
  if (name === undefined || call.argsLenAtDash === 0) throw usageError(call, 'NAME is required for run');

  const image = flags.string('image');
  if (flags.duration('pod-running-timeout') <= 0)
    throw usageError(call, '--pod-running-timeout must be higher than zero');
  if (image === '') throw new CommandError('--image is required');
  if (!isValidImageReference(image))
    throw new CommandError(`Invalid image name ${goQuote(image)}: invalid reference format`);

  const dryRun = getDryRunStrategy(call);
  const interactive = flags.bool('stdin');
  if (flags.bool('tty') && !interactive)
    throw usageError(call, '-i/--stdin is required for containers with -t/--tty=true');
  if (flags.bool('expose') && flags.string('port') === '')
    throw usageError(call, '--port must be set when exposing a service');

  const attached = isAttached(call);
  if (flags.bool('rm') && !attached) throw usageError(call, '--rm should only be used for attached containers');
  if (attached && dryRun !== 'none') throw usageError(call, dryRunConflict);

  const policy = flags.string('image-pull-policy');
  if (policy !== '' && !pullPolicies.includes(policy)) throw usageError(call, `invalid image pull policy: ${policy}`);

  const restart = flags.string('restart') || 'Always';
  if (!restartPolicies.includes(restart)) throw usageError(call, `invalid restart policy: ${restart}`);
  if (name === '') throw new CommandError('Parameter: name is required');

  return { name, image, restart, attached };
}

export function parseLabels(text: string, emptyKeyError?: string): Record<string, string> {
  return Object.fromEntries(
    text.split(',').map((part) => {
      const pair = part.split('=');
      if (emptyKeyError && pair.length === 2 && pair[0] === '') throw new CommandError(emptyKeyError);
      if (!hasLength(pair, 2) || pair[0] === '') throw new CommandError(`unexpected label spec: ${part}`);
      return pair;
    }),
  );
}

function parseEnv(list: readonly string[]): Json[] {
  return list.map((text) => {
    const at = text.indexOf('=');
    if (at <= 0 || isEnvVarName(text.slice(0, at)).length > 0) throw new CommandError(`invalid env: ${text}`);
    const value = text.slice(at + 1);
    return { name: text.slice(0, at), ...(value ? { value } : {}) };
  });
}

function parseAnnotations(list: readonly string[]): Record<string, string> {
  const wrong = list.filter((text) => text.indexOf('=') <= 0);
  if (wrong.length > 0) throw new CommandError(`invalid annotations format: ${wrong.join(', ')}`);
  return Object.fromEntries(list.map((text) => [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)]));
}

function containerOf(call: KubectlCall, { name, image }: RunOptions): Json {
  const { flags } = call;
  const rest = call.args.slice(1);
  const env = parseEnv(flags.list('env'));
  const policy = flags.string('image-pull-policy');
  return {
    name,
    image,
    ...(rest.length > 0 ? { [flags.bool('command') ? 'command' : 'args']: rest } : {}),
    ...(flags.string('port') ? { ports: [{ containerPort: atoi(flags.string('port'), CommandError) }] } : {}),
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    ...(policy ? { imagePullPolicy: policy } : {}),
    ...(flags.bool('privileged') ? { securityContext: { privileged: true } } : {}),
    ...(flags.bool('stdin') ? { stdin: true, ...(flags.bool('leave-stdin-open') ? {} : { stdinOnce: true }) } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
  };
}

function podOf(call: KubectlCall, runOptions: RunOptions): Json {
  const { flags } = call;
  const labels = flags.string('labels') ? parseLabels(flags.string('labels')) : { run: runOptions.name };
  const annotations = flags.list('annotations');
  return {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata: {
      name: runOptions.name,
      labels,
      ...(annotations.length > 0 ? { annotations: parseAnnotations(annotations) } : {}),
    },
    spec: { containers: [containerOf(call, runOptions)], restartPolicy: runOptions.restart, dnsPolicy: 'ClusterFirst' },
    status: {},
  };
}

function serviceOf(call: KubectlCall, pod: Json): Json {
  const { name, labels } = pod.metadata;
  const port = atoi(call.flags.string('port'), CommandError);
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: { name, ...(call.flags.string('labels') ? { labels } : {}) },
    spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  };
}

/** Creates the object in the command's namespace, regardless of the namespace in the object. */
function createObject(call: KubectlCall, object: Json): Json {
  const { namespace, explicit } = call.factory.namespace();
  // The mapping is resolved even for a client-side dry run.
  const mapping = call.factory.mapper().forKind(object.apiVersion, object.kind);
  if (getDryRunStrategy(call) === 'client')
    return explicit ? { ...object, metadata: { ...object.metadata, namespace } } : object;
  return call.factory.request('POST', buildResourcePath(mapping, namespace), {
    body: call.flags.bool('save-config') ? withLastApplied(object) : object,
    query: writeQuery(call),
  });
}

/** Creates the Service for --expose. An error is returned so that the caller can report it last. */
function expose(call: KubectlCall, pod: Json): { service?: Json; error?: Error } {
  try {
    return { service: createObject(call, serviceOf(call, pod)) };
  } catch (error) {
    return { error: toError(error) };
  }
}

export const run: KubectlVerb = {
  command: 'run',
  asksFirst: 'server',
  *run(call): Program<number> {
    const { flags } = call;
    const { runWithoutGenerators } = clientReleaseOf(call.environment).features;
    const runOptions = runWithoutGenerators ? parseRunOptions(call) : parseGeneratorOptions(call);
    const printer = typedPrinter(call, 'created');
    const generated = podOf(call, runOptions);
    const pod = createObject(call, withChangeCause(call, applyOverridesFlag(call, generated)));
    const { service, error } = flags.bool('expose') ? expose(call, generated) : {};
    if (service && !runWithoutGenerators) {
      printer.print(service, call.environment.stdout);
      if (flags.string('output') === 'yaml') call.environment.stdout('---\n');
    }

    if (runOptions.attached) return yield* runAttached(call, service ? [pod, service] : [pod]);
    printer.print(pod, call.environment.stdout);
    if (service && runWithoutGenerators) printer.print(service, call.environment.stdout);
    if (error) throw error;

    return 0;
  },
};
