// Converts between a chart and the form stored in a release, which omits subcharts but keeps the values they
// contributed.
import type { Chart, ChartFile } from '../chart/types.ts';
import type { ChartFileRecord, ChartRecord } from './release.ts';

const encodeFile = ({ name, data }: ChartFile): ChartFileRecord => ({
  name,
  data: Buffer.from(data).toString('base64'),
});
const decodeFile = ({ name, data }: ChartFileRecord): ChartFile => ({ name, data: Buffer.from(data ?? '', 'base64') });

export const toChartRecord = ({ metadata, lock, templates, values, schema, files }: Chart): ChartRecord => ({
  metadata,
  lock: lock ?? null,
  templates: templates.map(encodeFile),
  values: values ?? {},
  schema: schema ? Buffer.from(schema).toString('base64') : null,
  files: files.map(encodeFile),
});

export const fromChartRecord = ({ metadata, lock, templates, values, schema, files }: ChartRecord): Chart => ({
  metadata,
  ...(lock ? { lock } : {}),
  ...(values ? { values } : {}),
  ...(schema ? { schema: Buffer.from(schema, 'base64') } : {}),
  templates: (templates ?? []).map(decodeFile),
  files: (files ?? []).map(decodeFile),
  raw: [],
  dependencies: [],
});
