// Validates values against the schemas of a chart and its subcharts.

import { checkJson } from '#lib/go/goJson.ts';
import { goTypeOf } from '#lib/go/goValues.ts';
import { getOwn, isObject } from '#lib/json.ts';
import { chartFileText } from '../chart/chart.ts';
import type { Chart } from '../chart/types.ts';
import type { HelmValues } from './documents.ts';
import { validateJsonSchema } from './schema.ts';

/** Validates values against one schema. Returns the errors in Helm's format, or undefined if the values are valid. */
export function validateAgainstSingleSchema(schema: Uint8Array, values: HelmValues): string | undefined {
  const text = chartFileText({ name: '', data: schema });
  const checked = checkJson(text);
  if ('error' in checked) return checked.error;
  const errors = validateJsonSchema(JSON.parse(text), values);
  return errors && `${errors}\n`;
}

function collectSchemaErrors(chart: Chart, values: HelmValues): string {
  const own = chart.schema && validateAgainstSingleSchema(chart.schema, values);
  const inner = chart.dependencies.map((each) => {
    const { name } = each.metadata;
    const given = getOwn(values, name);
    if (given === null || given === undefined) return '';
    return isObject(given)
      ? collectSchemaErrors(each, given)
      : `${name}:\ninvalid type for values: expected object (map), got ${goTypeOf(given)}\n`;
  });
  return `${own ? `${chart.metadata.name}:\n${own}` : ''}${inner.join('')}`;
}

/** Throws if the values violate the schema of the chart or a subchart. */
export function checkValues(chart: Chart, values: HelmValues): void {
  const errors = collectSchemaErrors(chart, values);
  if (errors !== '')
    throw new Error(`values don't meet the specifications of the schema(s) in the following chart(s):\n${errors}`);
}
