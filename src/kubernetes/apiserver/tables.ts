// Server-side printing: converts objects to the Table that `kubectl get` displays.

import { humanDuration } from '#lib/go/duration.ts';
import { type Json, parseTime } from '#lib/json.ts';
import type { KubeObject } from '../apimachinery/object.ts';
import type { TableContext, TableRowCell } from '../apis/kind.ts';
import type { ColumnDefinition, ResourceDefinition } from '../apis/resources.ts';

interface TableRow {
  cells: TableRowCell[];
  object: Json;
}

export interface Table {
  kind: 'Table';
  apiVersion: 'meta.k8s.io/v1';
  metadata: Json;
  columnDefinitions: readonly ColumnDefinition[];
  rows: TableRow[];
}

const age = (object: KubeObject, now: number): string => {
  const created = parseTime(object.metadata.creationTimestamp);
  return Number.isNaN(created) ? '<unknown>' : humanDuration(now - created);
};

const defaultRow = (object: KubeObject, now: number): TableRowCell[] => [object.metadata.name, age(object, now)];

function rowOf(resource: Columns, object: KubeObject, context: TableContext, include: string): TableRow {
  const cells = resource.logic.row?.(object, context) ?? defaultRow(object, context.now);
  const displayed =
    include === 'None'
      ? null
      : include === 'Object'
        ? object
        : { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata: object.metadata };
  return { cells, object: displayed };
}

const scaleColumns: readonly ColumnDefinition[] = [
  { name: 'Name', type: 'string', format: 'name' },
  { name: 'Desired', type: 'integer' },
  { name: 'Available', type: 'integer' },
  { name: 'Age', type: 'string' },
];

type Columns = Pick<ResourceDefinition, 'columns'> & { logic: Pick<ResourceDefinition['logic'], 'row'> };

/** The table columns of the scale subresource. */
export const scaleTable: Columns = {
  columns: scaleColumns,
  logic: {
    row: (scale, { now }) => [
      scale.metadata.name,
      scale.spec?.replicas ?? 0,
      scale.status?.replicas ?? 0,
      age(scale, now),
    ],
  },
};

/** Converts a list or a single object to a Table. `include` is the includeObject query parameter. */
export function convertToTable(resource: Columns, body: Json, now: number, include = 'Metadata'): Table {
  const isList = body.items !== undefined;
  const items: KubeObject[] = isList ? body.items : [body];
  const metadata = isList ? body.metadata : { resourceVersion: body.metadata.resourceVersion };
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: resource.columns.map((column) => ({
      ...column,
      format: column.format ?? '',
      priority: column.priority ?? 0,
    })),
    rows: items.map((object) => rowOf(resource, object, { now, list: body.items }, include)),
  };
}
