// kubectl api-resources: lists the resources that the server serves.
import { formatGroupResource, formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../call.ts';
import type { RestMapping } from '../discovery/mapping.ts';
import { CommandError, usageError } from '../errors.ts';
import { jsonYamlFormats } from '../printers/index.ts';
import { alignColumns } from '../printers/tabs.ts';

const formats = ['json', 'kyaml', 'name', 'wide', 'yaml'];

function validateFlags(call: KubectlCall): void {
  if (call.args.length > 0) throw usageError(call, `unexpected arguments: [${call.args.join(' ')}]`);
  const sortBy = call.flags.string('sort-by');
  if (sortBy !== '' && sortBy !== 'name' && sortBy !== 'kind')
    throw new CommandError('--sort-by accepts only name or kind');
  const output = call.flags.string('output');
  if (output !== '' && !formats.includes(output)) {
    throw new CommandError(
      `unable to match a printer suitable for the output format ${goQuote(output)}, allowed formats are: ${formats.join(',')}`,
    );
  }
}

function resourceFilter(call: KubectlCall): (mapping: RestMapping) => boolean {
  const { flags } = call;
  const all = (supported: readonly string[], required: readonly string[]): boolean =>
    required.every((each) => supported.includes(each));
  return (mapping) => {
    if (flags.changed('api-group') && mapping.group !== flags.string('api-group')) return false;
    if (flags.changed('namespaced') && mapping.namespaced !== flags.bool('namespaced')) return false;
    return (
      mapping.verbs.length > 0 &&
      all(mapping.verbs, flags.list('verbs')) &&
      all(mapping.categories, flags.list('categories'))
    );
  };
}

function sortMappings(mappings: readonly RestMapping[], by: string): RestMapping[] {
  const key = (mapping: RestMapping): string =>
    by === 'kind' ? mapping.kind : by === 'name' ? mapping.resource : mapping.group;
  const order = (a: RestMapping, b: RestMapping): number =>
    byCodePoint(key(a), key(b)) || (by === '' ? byCodePoint(a.resource, b.resource) : 0);
  // The sort is stable, so ties keep the server's group order.
  return [...mappings].sort(order);
}

function row(mapping: RestMapping, wide: boolean): string {
  const cells = [
    mapping.resource,
    mapping.shortNames.join(','),
    formatGroupVersion(mapping),
    String(mapping.namespaced),
    mapping.kind,
  ];
  if (wide) cells.push([...mapping.verbs].join(','), mapping.categories.join(','));
  return `${cells.join('\t')}\n`;
}

function tableText(mappings: readonly RestMapping[], wide: boolean, headers: boolean): string {
  const header = headers ? `NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND${wide ? '\tVERBS\tCATEGORIES' : ''}\n` : '';
  return alignColumns(header + mappings.map((mapping) => row(mapping, wide)).join(''));
}

const asResource = (mapping: RestMapping): Json => ({
  name: mapping.resource,
  singularName: mapping.singular,
  namespaced: mapping.namespaced,
  ...(mapping.group ? { group: mapping.group } : {}),
  version: mapping.version,
  kind: mapping.kind,
  verbs: mapping.verbs,
  ...(mapping.shortNames.length > 0 ? { shortNames: mapping.shortNames } : {}),
  ...(mapping.categories.length > 0 ? { categories: mapping.categories } : {}),
});

function printStructured(call: KubectlCall, mappings: readonly RestMapping[]): void {
  const object = { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: '', resources: mappings.map(asResource) };
  const printer = jsonYamlFormats.printer({
    output: call.flags.string('output'),
    template: '',
    allowMissingTemplateKeys: true,
    showManagedFields: true,
    operation: '',
    keepOrder: true,
    readFile: () => '',
  });
  printer?.print(object, (text) => call.environment.stdout(text));
}

export const apiResources: KubectlVerb = {
  command: 'api-resources',
  run(call) {
    validateFlags(call);
    const { flags } = call;
    const output = flags.string('output');
    if (!flags.bool('cached')) call.factory.forgetDiscovery();

    const found = sortMappings(call.factory.mapper().all().filter(resourceFilter(call)), flags.string('sort-by'));
    if (output === 'name')
      call.environment.stdout(found.map((mapping) => `${formatGroupResource(mapping)}\n`).join(''));
    else if (output === '' || output === 'wide')
      call.environment.stdout(tableText(found, output === 'wide', !flags.bool('no-headers')));
    else printStructured(call, found);

    const stale = call.factory.mapper().staleGroupVersions();
    if (stale.length === 0) return 0;

    const reasons = stale.map((each) => `${each}: stale GroupVersion discovery: ${each}`).sort(byCodePoint);
    throw new CommandError(`unable to retrieve the complete list of server APIs: ${reasons.join(', ')}`);
  },
};
