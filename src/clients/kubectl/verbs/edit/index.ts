// kubectl edit: opens objects in the user's editor and sends the changes as patches.
import { createMergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import { createTwoWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { jsonYamlFormats, operationPrinter, sortedKeys, unknownFormatError } from '../../printers/index.ts';
import {
  assertNotList,
  buildResources,
  fileOptionsOf,
  type ResourceInfo,
  type ResourceResult,
} from '../../resources/index.ts';
import { compactJson, lastAppliedAnnotation, lastAppliedOf, withConfiguration } from '../lastApplied.ts';
import { createInfo, fieldValidation, patchInfo, writeQuery } from '../write.ts';
import type { EditFormat } from './buffer.ts';
import { runEditSession } from './session.ts';

const formatOf = (call: KubectlCall): EditFormat => (call.flags.string('output') === 'json' ? 'json' : 'yaml');

/** Throws unless -o is a YAML or JSON format. */
export function checkEditFormat({ flags }: KubectlCall): void {
  const output = flags.string('output');
  if (output !== '' && !jsonYamlFormats.names.includes(output.toLowerCase()))
    throw unknownFormatError(output, [jsonYamlFormats]);
}

const print = (call: KubectlCall, object: Json, operation: string): void =>
  operationPrinter(call, operation).print(object, call.environment.stdout);

function withoutManagedFields(object: Json): Json {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** --save-config: sets the last-applied annotation, which includes the managedFields that the editor did not show. */
function withSavedConfig({ object }: ResourceInfo, edited: Json): Json {
  const { managedFields } = object.metadata;
  return withoutManagedFields(withConfiguration({ ...edited, metadata: { ...edited.metadata, managedFields } }));
}

function patchTo(call: KubectlCall, info: ResourceInfo, edited: Json): void {
  assertNotList(info.object);
  const before = withoutManagedFields(info.object);
  if (deepEqual(before, edited)) {
    print(call, info.object, 'skipped');
    return;
  }

  const schema = patchLookupForKind(info.object.apiVersion, info.object.kind);
  const patch = schema ? createTwoWayMergePatch(before, edited, schema) : createMergePatch(before, edited);
  if (call.flags.bool('output-patch')) call.print(`Patch: ${compactJson(sortedKeys(patch))}`);

  const subresource = call.flags.string('subresource');
  const object = patchInfo(call, info, schema ? 'strategic' : 'merge', patch, subresource ? { subresource } : {});
  print(call, object, 'edited');
}

export const editVerb: KubectlVerb = {
  command: 'edit',
  asksFirst: 'namespace',
  *run(call): Program<number> {
    const { flags } = call;
    checkEditFormat(call);
    fieldValidation(flags.string('validate'));
    if (flags.bool('output-patch') && flags.string('output') !== '')
      throw new CommandError("the edit mode doesn't support output patch and output together");

    const subresource = flags.string('subresource');
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      allowEmptySelector: true,
      continueOnError: true,
      flatten: true,
      latest: true,
      validate: false,
      ...(subresource ? { subresource } : {}),
    });
    const infos = result.infos();
    if (infos.length === 0) throw new CommandError('edit cancelled, no objects found');

    const saveConfig = flags.bool('save-config');
    const save = (info: ResourceInfo, edited: Json): void =>
      patchTo(call, info, saveConfig ? withSavedConfig(info, edited) : edited);
    return yield* runEditSession(call, {
      infos,
      objects: infos.map((info) => info.object),
      format: formatOf(call),
      save,
      of: 'live',
    });
  },
};

/** `kubectl create --edit`: opens each object in the editor, then creates it. */
export function* editBeforeCreate(call: KubectlCall, result: ResourceResult): Program<number> {
  yield* result.visit(function* (info): Program<void> {
    const save = (_: ResourceInfo, edited: Json): void =>
      print(call, createInfo(call, info, edited, writeQuery(call)), 'created');
    yield* runEditSession(call, { infos: [info], objects: [info.object], format: formatOf(call), save, of: 'new' });
  });
  return 0;
}

/** `kubectl apply edit-last-applied`: edits the configuration stored in the last-applied annotation. */
export const editLastApplied: KubectlVerb = {
  command: 'apply edit-last-applied',
  *run(call): Program<number> {
    checkEditFormat(call);
    fieldValidation(call.flags.string('validate'));
    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      args: call.args,
      allowEmptySelector: true,
      continueOnError: true,
      flatten: true,
      latest: true,
    });
    const infos = result.infos().filter(({ object }) => lastAppliedOf(object) !== undefined);
    if (infos.length === 0) {
      throw new CommandError(
        'no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`',
      );
    }
    const save = (info: ResourceInfo, edited: Json): void => {
      const text = `${compactJson(sortedKeys(edited))}\n`;
      patchInfo(call, info, 'merge', { metadata: { annotations: { [lastAppliedAnnotation]: text } } });
      print(call, edited, 'edited');
    };
    return yield* runEditSession(call, {
      infos,
      objects: infos.map(({ object }) => lastAppliedOf(object)),
      format: formatOf(call),
      save,
      of: 'applied',
    });
  },
};
