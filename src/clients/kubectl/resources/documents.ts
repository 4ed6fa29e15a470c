// Converts the documents of a file or stream to resource infos, validating them according to --validate. Loaded only
// when there is a file to read.
import { toError } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { checkManifestSize } from '#lib/limits.ts';
import { CommandError, Unreachable } from '../errors.ts';
import { logLine } from '../log.ts';
import { checkItem, checkObject, kindErrors, throwValidationErrors, validationError } from './checks.ts';
import { decodeStream } from './decode.ts';
import { buildResourceInfo, guessMapping, type ResourceBuilderContext, type ResourceSourceItem } from './infos.ts';
import { isGenericList, listErrors } from './listSchema.ts';
import { isList, itemsOf } from './lists.ts';
import type { ResourceBuilderOptions, ResourceInfo } from './types.ts';

export function* readDocumentInfos(
  context: ResourceBuilderContext,
  options: ResourceBuilderOptions,
  text: string,
  source: string,
): Generator<ResourceSourceItem> {
  try {
    checkManifestSize(source || 'the manifest', Buffer.byteLength(text));
  } catch (error) {
    return yield { error: toError(error) };
  }
  for (const decoded of decodeStream(text)) {
    if ('error' in decoded) {
      yield { error: new CommandError(`error parsing ${source}: ${decoded.error.message}`) };
      return;
    }
    if (decoded.document === null) continue;
    if (options.validate ?? isValidationEnabled(context)) {
      const refused = validate(context, decoded.document, source);
      if (refused) {
        yield { error: refused };
        return;
      }
    }
    yield attempt(() => {
      checkObject(decoded.document, source, decoded.json);
      // Lists are mapped item by item.
      if (isList(decoded.document) && options.flatten) {
        for (const item of itemsOf(decoded.document)) checkItem(item, source);
        return listInfo(decoded.document, source);
      }
      return buildResourceInfo(context, options, decoded.document, source);
    });
  }
}

const listInfo = (object: Json, source: string): ResourceInfo => ({
  mapping: guessMapping(object.apiVersion ?? '', object.kind),
  namespace: '',
  name: '',
  object,
  source,
});

/** Whether --validate enables validation. Commands without the flag do not validate. */
const isValidationEnabled = ({ flags }: ResourceBuilderContext): boolean =>
  flags?.has('validate') === true && ['strict', 'true', 'warn'].includes(flags.string('validate'));

/**
 * The validation that --validate performs before sending anything. Fails if the server, which provides the schema, is
 * unreachable.
 */
function validate(context: ResourceBuilderContext, document: Json, source: string): Error | undefined {
  try {
    throwValidationErrors(kindErrors(document), source);
    context.factory.reachable('/openapi/v2', { timeout: '32s' });
    if (isGenericList(document)) validateList(context, document, source);
    return undefined;
  } catch (error) {
    if (!(error instanceof Unreachable)) return toError(error);
    return validationError(source, `failed to download openapi: ${error.sentence}`);
  }
}

/** kubectl validates a List client-side. With --validate=warn, it logs that validation is skipped. */
function validateList({ flags, environment }: ResourceBuilderContext, document: Json, source: string): void {
  if (flags?.string('validate') !== 'warn') throwValidationErrors(listErrors(document), source);
  else
    environment.stderr(
      logLine(
        'W',
        environment.now(),
        'schema.go:145',
        'cannot perform warn validation if server-side field validation is unsupported, skipping validation',
      ),
    );
}

function attempt(make: () => ResourceInfo): ResourceSourceItem {
  try {
    return { info: make() };
  } catch (error) {
    return { error: toError(error) };
  }
}
