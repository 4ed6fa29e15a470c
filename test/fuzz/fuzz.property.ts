// Random input must succeed or fail with a kubectl-style error. None may throw, and no rejection may change the cluster.
import * as fc from 'fast-check';
import commands from '#kubernetes/apis/facts/commands.json' with { type: 'json' };
import facts from '#kubernetes/apis/facts/kubectl.json' with { type: 'json' };
import { builtInResources } from '#kubernetes/apis/resources.ts';
import type { Property } from '../explore/property.ts';
import { manifestText, mutatedManifest } from './documents.ts';
import { FuzzTarget } from './subject.ts';
import { fixedSeed, joinedTokens, json, name, noise, resource } from './words.ts';

const fuzzers = new Map<string, (seed: number) => Promise<void>>();

function defineFuzzer<T>(title: string, arbitrary: fc.Arbitrary<T>, run: (target: FuzzTarget, value: T) => void): void {
  fuzzers.set(title, async (seed) => {
    const target = new FuzzTarget();
    await fc.assert(
      fc.property(arbitrary, (value) => run(target, value)),
      { seed, numRuns: 500, endOnFailure: true },
    );
  });
}

const pair: fc.Arbitrary<string> = fc.tuple(resource, name).map(([kind, object]) => `${kind}/${object}`);
const word: fc.Arbitrary<string> = fc.oneof(
  name,
  resource,
  pair,
  noise,
  fc.constantFrom('a=b', 'a-', 'nginx=busybox', 'key=value:NoSchedule', '--all', '-f', 'f.yaml', '-'),
);
const value: fc.Arbitrary<string> = fc.oneof(
  word,
  fc.constantFrom(
    'json',
    'yaml',
    'name',
    'wide',
    'client',
    'server',
    'true',
    'false',
    '1',
    '5s',
    '80',
    '80:8080',
    'a=b',
    'jsonpath={.items[*].metadata.name}',
    '100m',
    'cpu=1',
    'strict',
  ),
);

type Fact = (typeof facts.globals)[number];

/** Generates values for a flag, mostly ones that are valid for its type. */
function flagValuesFor({ default: kind }: Fact): fc.Arbitrary<string> {
  const reads =
    kind === 'true' || kind === 'false'
      ? fc.constantFrom('true', 'false')
      : /^-?\d+$/.test(kind)
        ? fc.constantFrom('0', '1', '5', '-1')
        : /^\d+[smh]/.test(kind)
          ? fc.constantFrom('1s', '0s', '1m')
          : value;
  return fc.oneof({ weight: 8, arbitrary: reads }, { weight: 1, arbitrary: value });
}

/** Generates a command with some of its flags and arbitrary arguments. */
const line: fc.Arbitrary<string[]> = fc.constantFrom(...Object.entries(commands)).chain(([command, { flags }]) => {
  const flag = fc.oneof(
    {
      weight: 6,
      arbitrary: fc
        .constantFrom(...(flags.length > 0 ? flags : facts.globals))
        .chain((fact) => flagValuesFor(fact).map((to) => `--${fact.name}=${to}`)),
    },
    {
      weight: 1,
      arbitrary: fc
        .tuple(fc.constantFrom(...facts.globals), value)
        .map(([{ name: flagName }, to]) => `--${flagName}=${to}`),
    },
    { weight: 1, arbitrary: noise.map((text) => `--${text}`) },
    {
      weight: 1,
      arbitrary: fc.constantFrom('-A', '-n', '-o', '-l', '-it', '-f', '--', '-h', '-w', '--all', '-oyaml', '-ojson'),
    },
  );
  const words = command.split(' ').filter(Boolean);
  return fc
    .tuple(fc.array(word, { maxLength: 3 }), fc.array(flag, { maxLength: 4 }), fc.boolean())
    .map(([args, given, first]) => [...words, ...(first ? [...given, ...args] : [...args, ...given])]);
});

defineFuzzer(
  'command lines',
  fc.tuple(line, manifestText),
  (subject, [argv, input]) => void subject.kubectl(argv, input),
);

const reading = fc.constantFrom(
  ['create', '-f', '-'],
  ['apply', '-f', '-'],
  ['create', '--dry-run=server', '-o', 'yaml', '-f', 'f.yaml'],
  ['replace', '-f', '-'],
  ['apply', '--server-side', '-f', '-'],
  ['create', '--dry-run=client', '--validate=false', '-f', '-'],
  ['diff', '-f', '-'],
  ['delete', '--wait=false', '-f', '-'],
);
defineFuzzer(
  'manifests passed to kubectl',
  fc.tuple(reading, manifestText),
  (subject, [argv, input]) => void subject.kubectl(argv, input),
);

const request = fc.tuple(
  mutatedManifest,
  fc.constantFrom('POST', 'PUT'),
  fc.constantFrom({}, { dryRun: 'All' }, { fieldValidation: 'Strict' }, { fieldManager: 'x' }),
  fc.constantFrom(...builtInResources),
  fc.boolean(),
);
defineFuzzer('manifests sent to the API server', request, (subject, [body, method, query, other, astray]) => {
  const info = (!astray && builtInResources.find(({ kind }) => kind === body?.kind)) || other;
  const root = info.group ? `/apis/${info.group}/${info.version}` : `/api/${info.version}`;
  const within = info.namespaced
    ? `/namespaces/${typeof body?.metadata?.namespace === 'string' && body.metadata.namespace ? encodeURIComponent(body.metadata.namespace) : 'default'}`
    : '';
  const one = method === 'PUT' ? `/${encodeURIComponent(String(body?.metadata?.name ?? 'x') || 'x')}` : '';
  subject.request({
    method: method as 'POST',
    path: `${root}${within}/${info.resource}${one}`,
    query: query as Record<string, string>,
    body,
  });
});

const target = fc.constantFrom(
  ...[
    '/api/v1/namespaces/default/configmaps/app',
    '/api/v1/namespaces/default/services/web',
    '/apis/apps/v1/namespaces/default/deployments/web',
    '/apis/apps/v1/namespaces/default/deployments/web/scale',
    '/apis/apps/v1/namespaces/default/deployments/web/status',
    '/api/v1/nodes/node01',
    '/api/v1/namespaces/default',
  ],
);
const place = joinedTokens(
  [
    '/metadata',
    '/spec',
    '/labels',
    '/annotations',
    '/app',
    '/data',
    '/a',
    '/template',
    '/containers',
    '/0',
    '/-',
    '/image',
    '/replicas',
    '/ports',
    '/finalizers',
    '~1',
    '~0',
    '/',
  ],
  5,
);
const operation = fc.record(
  {
    op: fc.oneof(
      { weight: 8, arbitrary: fc.constantFrom('add', 'remove', 'replace', 'move', 'copy', 'test') },
      { weight: 1, arbitrary: noise },
    ),
    path: place,
    from: place,
    value: json,
  },
  { requiredKeys: [] },
);
const key = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.constantFrom(
      'metadata',
      'spec',
      'labels',
      'annotations',
      'app',
      'data',
      'template',
      'containers',
      'replicas',
      'selector',
      'ports',
      '$patch',
      '$retainKeys',
      '$setElementOrder/containers',
      '$deleteFromPrimitiveList/finalizers',
      'name',
      'image',
      'kind',
      'apiVersion',
      'status',
      'taints',
    ),
  },
  { weight: 1, arbitrary: noise },
);
const { tree } = fc.letrec((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    json,
    fc.dictionary(key, tie('tree'), { maxKeys: 3 }),
    fc.array(tie('tree'), { maxLength: 2 }),
  ),
}));
const patch = fc.oneof(
  fc.array(operation, { maxLength: 4 }).map((body) => ({ type: 'application/json-patch+json', body: body as unknown })),
  fc
    .tuple(
      fc.constantFrom(
        'application/merge-patch+json',
        'application/strategic-merge-patch+json',
        'application/apply-patch+yaml',
        'application/json-patch+json',
        'text/plain',
      ),
      fc.dictionary(key, tree, { maxKeys: 3 }),
    )
    .map(([type, body]) => ({ type, body: body as unknown })),
  fc
    .tuple(
      fc.constantFrom(
        'application/merge-patch+json',
        'application/strategic-merge-patch+json',
        'application/apply-patch+yaml',
      ),
      mutatedManifest,
    )
    .map(([type, body]) => ({ type, body: body as unknown })),
);
defineFuzzer(
  'patches',
  fc.tuple(
    target,
    patch,
    fc.constantFrom({}, { fieldManager: 'x' }, { fieldManager: 'x', force: 'true' }, { dryRun: 'All' }),
  ),
  (subject, [path, { type, body }, query]) => {
    subject.request({
      method: 'PATCH',
      path,
      body: body as never,
      query: query as Record<string, string>,
      headers: { contentType: type as 'application/json-patch+json' },
    });
  },
);

const selector = joinedTokens(
  ['app', 'tier', 'a/b', '=', '==', '!=', '!', ' in ', ' notin ', '(', ')', ',', ' ', 'web', '>', '<', '1', 'exists'],
  8,
);
defineFuzzer('selectors', fc.tuple(selector, fc.boolean()), (subject, [text, labels]) => {
  subject.request({
    method: 'GET',
    path: '/api/v1/namespaces/default/pods',
    query: { [labels ? 'labelSelector' : 'fieldSelector']: text },
  });
});

const jsonPath = joinedTokens(
  [
    '{',
    '}',
    '.',
    '..',
    '[',
    ']',
    '*',
    '?(',
    ')',
    '@',
    '$',
    'items',
    'metadata',
    'name',
    'spec',
    'containers',
    '0',
    '-1',
    ':',
    ',',
    "'x'",
    '"y"',
    '==',
    '>',
    'range ',
    'end',
    '\\',
    '\\n',
    '{range .items[*]}',
    '{end}',
    '{.metadata.name}',
    '@.a',
    '&&',
    ' ',
  ],
  10,
);
const goTemplate = joinedTokens(
  [
    '{{',
    '}}',
    '.',
    'items',
    'range ',
    'end',
    'if ',
    'else',
    'with ',
    '$x',
    ':=',
    'index ',
    'len ',
    'printf ',
    '"%s"',
    '|',
    '(',
    ')',
    '.metadata.name',
    ' ',
    'eq ',
    'and ',
    '1',
    '{{.kind}}',
    '-',
  ],
  9,
);
const columns = joinedTokens(
  ['NAME', ':', '.metadata.name', ',', '.items', '[', ']', '{', '}', '*', 'A:.a', '.spec.containers[*].image'],
  6,
);
const template = fc.oneof(
  { weight: 6, arbitrary: jsonPath.map((text) => `jsonpath=${text}`) },
  { weight: 2, arbitrary: goTemplate.map((text) => `go-template=${text}`) },
  { weight: 1, arbitrary: columns.map((text) => `custom-columns=${text}`) },
  { weight: 1, arbitrary: jsonPath.map((text) => `jsonpath-as-json=${text}`) },
);
defineFuzzer(
  'templates',
  fc.tuple(template, fc.constantFrom('pods', 'deploy/web', 'nodes')),
  (subject, [output, what]) => void subject.kubectl(['get', what, '-o', output]),
);

export const randomInput: Property = {
  name: 'random-input',
  seconds: 1,
  listSubjects: () => [...fuzzers.keys()],
  examples: [...fuzzers.keys()].map((title) => [title, fixedSeed]),
  run: (title, seed) => fuzzers.get(title)!(seed),
};
