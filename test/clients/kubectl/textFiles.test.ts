// Tests file encodings and formats produced by editors and shells: each is parsed or rejected as by the real kubectl.
import { describe, expect, it } from 'vitest';
import { loadLab } from '#practice/labs/load.ts';
import { createOfflineKubectl, encodeBinaryFile } from './offline.ts';

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
const saved: Readonly<Record<string, (text: string) => string>> = {
  'as it is': (text) => text,
  'UTF-16, little end first': (text) => encodeBinaryFile(utf16(text)),
  'UTF-16, big end first': (text) => encodeBinaryFile(utf16(text).swap16()),
  'with a byte-order mark': (text) => `\ufeff${text}`,
  'with CRLF': (text) => text.replaceAll('\n', '\r\n'),
};
const latin = (text: string): string => encodeBinaryFile(Buffer.from(text, 'latin1'));
const tabbed = (text: string): string => text.replace(/^ +/m, '\t');

const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: town\ndata: {a: Genève}\n';
const two = `${manifest}---\n${manifest.replace('town', 'lake')}`;
const config =
  'apiVersion: v1\nkind: Config\ncurrent-context: Genève\ncontexts:\n  - {name: Genève, context: {cluster: c, user: u}}\n';
const kustomization =
  'configMapGenerator:\n  - {name: town, literals: [a=Genève]}\ngeneratorOptions: {disableNameSuffixHash: true}\n';

const names = (text: string): string =>
  createOfflineKubectl({ '/home/me/x.yaml': text }).type(
    'label --local -f x.yaml a=b -o jsonpath={.metadata.name}:{.data.a}',
  );
const context = (text: string): string =>
  createOfflineKubectl({ '/home/me/.kube/config': text }).type('config current-context');
const built = (text: string): string =>
  createOfflineKubectl({ '/home/me/k/kustomization.yaml': text }).type('kustomize k');

describe.each(Object.entries(saved))('%s', (_, save) => {
  it('is read', () => {
    expect(names(save(two))).toBe('town:Genèvelake:Genève');
    expect(context(save(config))).toBe('Genève\n');
    expect(built(save(kustomization))).toContain('data:\n  a: Genève\n');
  });
});

it('with CR-only line endings, separators are not recognized and only the first document is read', () => {
  expect(names(two.replaceAll('\n', '\r'))).toBe('town:Genève');
  expect(context(config.replaceAll('\n', '\r'))).toBe('Genève\n');
});

it('Latin-1 garbles characters in a manifest and is rejected in other files', () => {
  expect(names(latin(manifest))).toBe('town:Gen\ufffdve');
  expect(context(latin(config))).toBe(
    '2> error: error loading config file "/home/me/.kube/config": the file is not valid UTF-8; save it as UTF-8\n=> 1\n',
  );
  expect(built(latin(kustomization))).toBe(
    '2> error: /home/me/k/kustomization.yaml is not valid UTF-8; save it as UTF-8\n=> 1\n',
  );
  expect(built(kustomization.replace('è', '\ufffd'))).toContain('a: Gen\ufffdve');
});

it('creates ConfigMaps from env files and text files saved on Windows', () => {
  const made = (text: string, flag: string): string =>
    createOfflineKubectl({ '/home/me/x.txt': text })
      .type(`create configmap a --dry-run=client -o yaml ${flag}x.txt`)
      .split('\nkind')[0] as string;
  expect(made('\ufeffa=b\r\n', '--from-env-file=')).toBe('apiVersion: v1\ndata:\n  a: b');
  expect(made(latin('a=b\nc=Gen\xe8ve\r\n'), '--from-env-file=')).toBe(
    '2> error: env file x.txt contains invalid utf8 bytes at line 2: [99 61 71 101 110 232 118 101]\n=> 1\n',
  );
  expect(made('\ufeffa è\r\n', '--from-file=')).toBe(String.raw`apiVersion: v1
data:
  x.txt: "\uFEFF\x61\x20\xE8\r\n"`);
});

it('treats empty fields as absent', () => {
  expect(context(config.replace('Config', ''))).toBe('Genève\n');
  expect(context(config.replace('Config', '5'))).toContain(
    "couldn't get version/kind; json parse error: json: cannot unmarshal number into Go struct field .kind of type string",
  );
  expect(
    createOfflineKubectl({ '/home/me/x.yaml': manifest, '/home/me/p.yaml': '' }).type(
      'patch --local -f x.yaml --patch-file p.yaml -o jsonpath={.data.a}',
    ),
  ).toBe('Genève');
});

it('rejects a tab before a key', () => {
  expect(names(tabbed(manifest))).toBe(
    '2> error: error parsing x.yaml: error converting YAML to JSON: yaml: line 4: found character that cannot start any token\n=> 1\n',
  );
  expect(built(tabbed(kustomization))).toBe(
    '2> error: invalid Kustomization: yaml: line 2: found character that cannot start any token\n=> 1\n',
  );
});

it('reports the error and its position in lab.yaml', () => {
  const faults = (text: string): string => {
    try {
      loadLab('labs/d/x', { 'lab.yaml': text });
      return '';
    } catch (error) {
      return (error as Error).message.split('\n')[0] as string;
    }
  };
  expect(faults('id: x\n\ttitle: y\n')).toBe('labs/d/x/lab.yaml:2:1: Tabs are not allowed as indentation');
  expect(faults('id:\u00a0x\n')).toBe(
    'labs/d/x/lab.yaml:1:4: no-break space; replace it with a regular space, or quote the string',
  );
  expect(faults('')).toBe('labs/d/x/lab.yaml:1:1: must be an object');
  expect(faults('i\0d\0')).toBe('labs/d/x/lab.yaml:1:2: invalid UTF-8; save the file as UTF-8');
  expect(faults('id: x\n\x1a')).toBe('labs/d/x/lab.yaml:2:1: invisible character U+001A; remove it');
  expect(faults('id:x\ntitle: y\n')).toBe(
    'labs/d/x/lab.yaml:1:1: this line has no key; check for a missing space after the colon',
  );
  expect(faults('id: x: y\n')).toMatch(
    /^labs\/d\/x\/lab.yaml:1:5: unexpected second key on this line: quote strings that contain a colon/,
  );
});

it('parses a whole document before converting values, and splits documents only at ---', () => {
  const wrong = (text: string): string =>
    names(`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: oak}\n${text}`).replace(
      '2> error: error parsing x.yaml: ',
      '',
    );
  expect(wrong('x: {{ .Values.shop }}-oak\n')).toBe(
    'error converting YAML to JSON: yaml: line 3: did not find expected key\n=> 1\n',
  );
  expect(wrong('x: {{ .Values.shop }}\n')).toContain(
    'yaml: invalid map key: map[interface {}]interface {}{".Values.shop":interface {}(nil)}',
  );
  expect(wrong('----\n')).toBe('invalid Yaml document separator: -\n=> 1\n');
  expect(wrong('x: .inf\n')).toBe('error converting YAML to JSON: json: unsupported value: +Inf\n=> 1\n');
  const bomb = [
    'a0: &a0 [x,x,x,x,x,x,x,x,x]',
    ...[1, 2, 3, 4, 5, 6, 7, 8].map(
      (i) =>
        `a${i}: &a${i} [${Array(9)
          .fill(`*a${i - 1}`)
          .join(',')}]`,
    ),
  ].join('\n');
  expect(wrong(bomb)).toBe('error converting YAML to JSON: yaml: document contains excessive aliasing\n=> 1\n');
});

it('handles content after the first document without a separator', () => {
  const json = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"oak"}}';
  expect(names(`{apiVersion: v1, kind: ConfigMap, metadata: {name: oak}, data: {a: b}}\n$ `)).toBe('oak:b');
  expect(names(`\f${json}`)).toBe('oak:');
  expect(names(`${json},\n${json}`)).toBe(
    "oak:2> error: error parsing x.yaml: json: offset 65: invalid character ',' looking for beginning of value\n=> 1\n",
  );
  expect(names(`${json}\x1a`)).toContain(String.raw`invalid character '\x1a' looking`);
  expect(names(`...\n${manifest}`)).toBe(
    '2> error: error parsing x.yaml: error converting YAML to JSON: yaml: did not find expected node content\n=> 1\n',
  );
});

it('preserves the precision of integers', () => {
  const lamp = 'apiVersion: v1\nkind: Lamp\nmetadata: {name: a}\nid: 9007199254740993\nbig: 9223372036854775808\n';
  const json =
    '{"apiVersion":"v1","kind":"Lamp","metadata":{"name":"a"},"id":9007199254740993,"big":9223372036854775808,"text":"9007199254740993"}';
  const printed = (text: string, output: string): string =>
    createOfflineKubectl({ '/home/me/x.yaml': text }).type(`label --local -f x.yaml a=b -o ${output}`);
  for (const text of [lamp, json]) {
    expect(printed(text, 'yaml')).toMatch(/^big: 9223372036854776000\n(.*\n)*id: 9007199254740993\n/m);
    expect(printed(text, 'json')).toContain('"id": 9007199254740993');
    expect(printed(text, 'jsonpath={.id}')).toBe('9007199254740993');
  }
});
