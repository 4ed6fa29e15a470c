// The flow shared by the `kubectl create` subcommands: take one name, build an object, then create it or only print it.
import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import { prefixRequestError, Unreachable } from '../../errors.ts';
import { buildResourcePath, type RestMapping } from '../../factory.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import { guessMapping } from '../../resources/infos.ts';
import { typedPrinter } from '../../typedObjects.ts';
import { withLastApplied } from '../lastApplied.ts';
import { fieldValidation, writeQuery } from '../write.ts';

export interface CreateSubcommand {
  /** For example `create deployment`. */
  command: string;
  /**
   * Builds the object with keys in Go struct order, which -o json preserves. Returns a `Program` if it must fetch
   * resources.
   */
  build(call: KubectlCall, name: string): Json | Program<Json>;
  /** The prefix for server errors. Without it, they are reported as usual. */
  failure?: string;
  /** Validates the flags. Called after the name has been parsed. */
  check?(call: KubectlCall): void;
  /** Rejects an empty name client-side. */
  refusesEmptyName?: true;
}

/** Returns the name argument. Throws unless there is exactly one before `--`. */
export function requireNameArgument(call: KubectlCall): string {
  const given = call.argsLenAtDash < 0 ? call.args : call.args.slice(0, call.argsLenAtDash);
  if (!hasLength(given, 1)) throw usageError(call, `exactly one NAME is required, got ${given.length}`);
  return given[0];
}

/** Returns the arguments after `--`. */
export const argsAfterDash = (call: KubectlCall): string[] =>
  call.argsLenAtDash < 0 ? [] : call.args.slice(call.argsLenAtDash);

/** Builds metadata as kubectl's generators do, with a namespace only if --namespace was given. */
export function buildObjectMeta(call: KubectlCall, name: string, rest: Record<string, Json> = {}): Json {
  const { namespace, explicit } = call.factory.namespace();
  return { name, ...(explicit ? { namespace } : {}), ...rest };
}

const clusterScopedKinds = ['ClusterRole', 'ClusterRoleBinding', 'Namespace', 'PriorityClass'];

/** kubectl has these kinds compiled in, so mapping them works without a reachable server. */
function mappingOf({ factory }: KubectlCall, { apiVersion, kind }: Json): RestMapping {
  try {
    return factory.mapper().forKind(apiVersion, kind, { typed: true });
  } catch (error) {
    if (!(error instanceof Unreachable)) throw error;
    return { ...guessMapping(apiVersion, kind), namespaced: !clusterScopedKinds.includes(kind) };
  }
}

/** POSTs a new object with the query parameters that the flags imply. */
function postObject(call: KubectlCall, object: Json): Json {
  const { factory } = call;
  const mapping = mappingOf(call, object);
  const namespace = mapping.namespaced ? (object.metadata.namespace ?? factory.namespace().namespace) : undefined;
  return factory.request('POST', buildResourcePath(mapping, namespace), { body: object, query: writeQuery(call) });
}

function create(call: KubectlCall, object: Json, failure: string | undefined): Json {
  try {
    return postObject(call, object);
  } catch (error) {
    throw failure === undefined ? error : prefixRequestError(failure, error);
  }
}

/** Creates the object, unless --dry-run=client is set, and prints the result. */
function createAndPrint(call: KubectlCall, object: Json, failure?: string): void {
  const dryRun = getDryRunStrategy(call);
  const body = call.flags.bool('save-config') ? withLastApplied(object) : object;
  const result = dryRun === 'client' ? body : create(call, body, failure);
  typedPrinter(call, 'created', { dryRun }).print(result, call.environment.stdout);
}

export const defineCreateSubcommand = ({
  command,
  build,
  failure,
  check,
  refusesEmptyName,
}: CreateSubcommand): KubectlVerb => ({
  command,
  asksFirst: 'server',
  *run(call): Program<number> {
    const name = requireNameArgument(call);
    getDryRunStrategy(call);
    fieldValidation(call.flags.string('validate'));
    if (name === '' && refusesEmptyName) throw new CommandError('name must be specified');

    check?.(call);
    const built = build(call, name);
    createAndPrint(call, typeof built.next === 'function' ? yield* built : built, failure);
    return 0;
  },
});

/** Splits `key=value` at the first `=`; undefined if there is none. */
export function splitPair(text: string): [string, string] | undefined {
  const at = text.indexOf('=');
  return at < 0 ? undefined : [text.slice(0, at), text.slice(at + 1)];
}
