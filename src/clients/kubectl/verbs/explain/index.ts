// kubectl explain: documents the fields of a kind from the server's OpenAPI documents.

import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { CommandError } from '../../errors.ts';
import type { RestMapping } from '../../factory.ts';
import { type ExplainedResource, ExplainSchemaSet, fetchSchemas } from './document.ts';
import { plaintextOpenApiV2 } from './openapiv2.ts';
import { formatExplainHeader, renderPlaintext } from './plaintext.ts';
import { parseExplainTarget } from './subject.ts';

/** Applies --api-version. The kind depends on the group: `nodes` in metrics.k8s.io are NodeMetrics. */
function withVersion(call: KubectlCall, mapping: RestMapping, apiVersion: string): ExplainedResource {
  const { resource } = mapping;
  if (!apiVersion) return { group: mapping.group, version: mapping.version, resource, kind: mapping.kind };
  const parts = apiVersion.split('/');
  if (parts.length > 2) throw new CommandError(`unexpected GroupVersion string: ${apiVersion}`);
  const [version = '', group = ''] = parts.reverse();
  const existing = call.factory
    .mapper()
    .all()
    .find((each) => each.group === group && each.resource === resource);
  return { group, version, resource, kind: (existing ?? mapping).kind };
}

const formats = ['plaintext', 'plaintext-openapiv2'];

function run(call: KubectlCall): number {
  const [subject, ...more] = call.args;
  if (subject === undefined)
    throw new CommandError(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );

  if (more.length > 0) throw new CommandError('We accept only this format: explain RESOURCE');
  const recursive = call.flags.bool('recursive');
  const maxDepth = call.flags.has('max-depth') ? call.flags.int('max-depth') : 0;
  if (maxDepth > 0 && !recursive) throw new CommandError('--max-depth requires --recursive');
  if (maxDepth < 0) throw new CommandError('--max-depth must be non-negative');

  const output = call.flags.string('output') || 'plaintext';
  const apiVersion = call.flags.string('api-version');
  const { mapping, path } = parseExplainTarget(call, subject, !apiVersion);
  if (!formats.includes(output)) throw new CommandError(`unrecognized format: ${output}`);

  const of = withVersion(call, mapping, apiVersion);
  const all = fetchSchemas(call, of);
  if (!all)
    throw new CommandError(
      `couldn't find resource for "${of.group ? `${of.group}/` : '/'}${of.version}, Resource=${of.resource}"`,
    );

  const schemas = new ExplainSchemaSet(all);
  const root = schemas.ofKind(of);
  if (!root)
    throw new CommandError(`GVR (${of.group}/${of.version}, Resource=${of.resource}) not found in OpenAPI schema`);

  if (output === 'plaintext-openapiv2')
    call.environment.stdout(plaintextOpenApiV2(schemas, of, root, path, recursive, maxDepth));
  else {
    const { explainOmitsHeaderOnError } = clientReleaseOf(call.environment).features;
    if (!explainOmitsHeaderOnError || schemas.at(root, path)) call.environment.stdout(formatExplainHeader(of));
    call.environment.stdout(renderPlaintext(schemas, root, path, recursive, maxDepth));
  }

  return 0;
}

export const explain: KubectlVerb = { command: 'explain', run };
