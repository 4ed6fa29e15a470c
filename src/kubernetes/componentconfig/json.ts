// Reads the plain JSON configuration files of add-ons and CNI plugins, with the errors of encoding/json.
import { checkJson } from '#lib/go/goJson.ts';
import type { Json } from '#lib/json.ts';
import { ConfigFileError } from './errors.ts';
import { type GoStructs, unmarshalValue } from './structs.ts';

/** `type` is the Go type of the document, such as `main.ConfigData`. Returns the known fields. */
export function unmarshalJson(text: string, type: string, structs: GoStructs): Json {
  const checked = checkJson(text);
  if ('error' in checked) throw new ConfigFileError(checked.error);
  return unmarshalValue(JSON.parse(text), type, structs);
}
