// Regenerates lab.schema.json and fault.schema.json from the loaders' schemas.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { faultSchemaDocument } from '#practice/labs/incidents/schema.ts';
import { labSchema } from '#practice/labs/index.ts';

const schemas = { 'lab.schema.json': labSchema(), 'incidents/fault.schema.json': faultSchemaDocument() };

for (const [path, schema] of Object.entries(schemas))
  writeFileSync(join(import.meta.dirname, '..', 'labs', path), `${JSON.stringify(schema, null, 2)}\n`);
